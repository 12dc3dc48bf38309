package dev.partita.triggers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Accepts every batch, or does what the test specifies, and records all batches. */
final class RecordingHandler implements TriggerHandler {
  private final List<StreamBatch> batches = new ArrayList<>();
  private final List<Long> arrivals = new ArrayList<>();
  private volatile TriggerHandler behaviour = batch -> new DeliveryOutcome.Delivered();

  /** Sets the handler of further batches. They are recorded first. */
  void behave(TriggerHandler next) {
    behaviour = next;
  }

  @Override
  public DeliveryOutcome handle(StreamBatch batch) throws Exception {
    synchronized (this) {
      batches.add(batch);
      arrivals.add(System.nanoTime());
      notifyAll();
    }
    return behaviour.handle(batch);
  }

  synchronized List<StreamBatch> batches() {
    return List.copyOf(batches);
  }

  /** The time between the arrival of two batches. */
  synchronized Duration between(int earlier, int later) {
    return Duration.ofNanos(arrivals.get(later) - arrivals.get(earlier));
  }

  /** The sequence numbers of all records in the order of delivery, including repetitions. */
  synchronized List<String> sequenceNumbers() {
    return batches.stream()
        .flatMap(batch -> batch.records().stream())
        .map(StreamRecord::sequenceNumber)
        .toList();
  }

  /** Waits until this many records were delivered. */
  synchronized void awaitRecords(int count) throws InterruptedException {
    long deadline = System.nanoTime() + TriggerConsumerFixture.PATIENCE.toNanos();
    while (sequenceNumbers().size() < count) {
      long left = deadline - System.nanoTime();
      assertTrue(left > 0, "only " + sequenceNumbers() + " came");
      wait(left / 1_000_000 + 1);
    }
  }
}
