package dev.partita.migrate.follow;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.partita.base.Clock;
import dev.partita.client.Endpoint;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.spool.Entry;
import dev.partita.migrate.spool.Spool;
import dev.partita.migrate.state.DamagedStateException;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import dev.partita.triggers.DeliveryOutcome;
import dev.partita.triggers.EventName;
import dev.partita.triggers.Progress;
import dev.partita.triggers.StreamBatch;
import dev.partita.triggers.StreamRecord;
import dev.partita.triggers.TriggerConsumer;
import dev.partita.triggers.TriggerException;
import dev.partita.triggers.TriggerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Appends the records of a table's stream to a spool. */
final class StreamCapture {
  private static final TriggerSettings.Batching BATCHING =
      new TriggerSettings.Batching(1_000, Duration.ofMillis(250), Set.of(EventName.values()));

  /** A slow disk must not interrupt an append. */
  private static final TriggerSettings.Failures NO_TIMEOUT =
      new TriggerSettings.Failures(
          OptionalInt.empty(), Optional.empty(), false, Duration.ofDays(1), Optional.empty());

  private final String table;
  private final Spool spool;
  private final Clock clock;
  private final Path checkpoint;
  private final TriggerConsumer consumer;
  private volatile @Nullable WriteWatch watch;
  private volatile @Nullable IOException failure;

  StreamCapture(Remote source, TablePair pair, Path checkpoint, Spool spool, Clock clock) {
    this.clock = clock;
    this.checkpoint = checkpoint;
    this.table = pair.source();
    this.spool = spool;
    Endpoint streams = source.streams();
    TriggerSettings.Source stream =
        new TriggerSettings.Source(
            streams.address(),
            streams.region(),
            streams.credentials(),
            new TriggerSettings.StreamName.Arn(pair.streamArn()),
            TriggerSettings.Start.LATEST,
            streams.trust());
    consumer =
        TriggerConsumer.gapless(
            new TriggerSettings(
                stream, checkpoint, BATCHING, NO_TIMEOUT, TriggerSettings.Pace.DEFAULT),
            this::append);
  }

  /** Runs until the thread is interrupted or the stream cannot be followed. */
  void run() throws IOException, InterruptedException {
    try {
      if (consumer.run() == TriggerConsumer.End.STREAM_ENDED) {
        throw new IOException(
            "the stream of %s was disabled or replaced; %s"
                .formatted(table, StateDirectory.START_OVER));
      }
    } catch (TriggerException failed) {
      if (failed.getCause() instanceof JsonProcessingException) {
        throw new DamagedStateException(checkpoint + " is damaged");
      }
      throw new IOException(
          failed.isGap()
              ? "the stream of %s has a gap: %s; %s"
                  .formatted(
                      table,
                      Objects.requireNonNull(failed.getCause()).getMessage(),
                      StateDirectory.START_OVER)
              : "failed to follow the stream of %s: %s; correct this and run the command again"
                  .formatted(table, failed.getMessage()),
          failed);
    }
    throw Objects.requireNonNull(failure, "only a failure stops the consumer");
  }

  private DeliveryOutcome append(StreamBatch batch) throws InterruptedException {
    try {
      List<StreamEntries.Converted> changes = new ArrayList<>(batch.records().size());
      for (StreamRecord record : batch.records()) {
        changes.add(StreamEntries.convert(record));
      }
      WriteWatch watching = watch;
      if (watching != null) {
        watching.observe(changes);
      }
      List<Entry> entries = changes.stream().map(StreamEntries.Converted::entry).toList();
      // By the local clock if possible, which the source's may differ from.
      OptionalLong lag = lagMillis();
      long createdMillis = batch.records().getFirst().createdAt().toEpochMilli();
      spool.append(entries, lag.isPresent() ? clock.wallMillis() - lag.getAsLong() : createdMillis);
      return new DeliveryOutcome.Delivered();
    } catch (IOException failed) {
      failure = failed;
      consumer.stop();
      return new DeliveryOutcome.Failed(String.valueOf(failed.getMessage()));
    }
  }

  Progress progress() {
    return consumer.progress();
  }

  /** The age of the oldest change that the spool lacks; empty if unknown. */
  OptionalLong lagMillis() {
    return consumer.progress().deliveredThroughNanos().stream()
        .map(nanos -> TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - nanos))
        .findFirst();
  }

  void watchWrites(@Nullable WriteWatch next) {
    watch = next;
  }
}
