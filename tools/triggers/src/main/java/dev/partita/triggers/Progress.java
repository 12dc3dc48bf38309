package dev.partita.triggers;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;

/** Counts the work of a consumer since its start. Thread-safe. */
public final class Progress {
  private final LongAdder batches = new LongAdder();
  private final LongAdder records = new LongAdder();
  private final LongAdder retries = new LongAdder();
  private final LongAdder givenUp = new LongAdder();
  private final Watermark watermark = new Watermark();
  private final Drain drain = new Drain();
  private volatile Optional<String> failure = Optional.empty();

  Progress() {}

  Watermark watermark() {
    return watermark;
  }

  Drain drain() {
    return drain;
  }

  void failing(Optional<String> cause) {
    failure = cause;
  }

  /**
   * The moment, as of {@link System#nanoTime}, before which all changes were delivered; empty until
   * every shard was read. It is an estimate: on AWS, empty pages can precede unread records.
   */
  public OptionalLong deliveredThroughNanos() {
    return watermark.nanos();
  }

  /**
   * Makes the estimate stricter: it passes the present moment only when each shard has returned a
   * newer record, or this many empty pages in a row, which are requested without a pause.
   *
   * @param nowNanos the present moment, as of {@link System#nanoTime}
   */
  public void readAhead(int emptyPages, long nowNanos) {
    watermark.demand(emptyPages, nowNanos);
  }

  /** Why requests to the stream are being retried; empty if the last one succeeded. */
  public Optional<String> streamFailure() {
    return failure;
  }

  void delivered(int count) {
    batches.increment();
    records.add(count);
  }

  void retried() {
    retries.increment();
  }

  void givenUp(int count) {
    givenUp.add(count);
  }

  /** The number of delivered batches and parts of batches. */
  public long deliveredBatches() {
    return batches.sum();
  }

  /** The number of delivered records. */
  public long deliveredRecords() {
    return records.sum();
  }

  /** The number of failed attempts that were followed by another. */
  public long retries() {
    return retries.sum();
  }

  /** The number of records that were given up. */
  public long givenUpRecords() {
    return givenUp.sum();
  }

  /** One line for the log. */
  @Override
  public String toString() {
    return "%d records delivered in %d batches, %d retries, %d records given up"
        .formatted(deliveredRecords(), deliveredBatches(), retries(), givenUpRecords());
  }
}
