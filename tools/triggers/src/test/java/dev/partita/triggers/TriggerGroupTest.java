package dev.partita.triggers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Waiting for triggers, and the parallelization factor. */
class TriggerGroupTest extends TriggerConsumerFixture {
  private static final Duration NEVER = Duration.ofMinutes(5);
  private static final DeliveryOutcome DELIVERED = new DeliveryOutcome.Delivered();

  private static TriggerSettings.Batching batching(
      int size, Duration window, int factor, String... filters) {
    return new TriggerSettings.Batching(
        size, window, EnumSet.allOf(EventName.class), List.of(filters), factor);
  }

  /** A group that would take minutes if it sat out its pauses. */
  private TriggerGroup start(TriggerSettings usual, TriggerHandler... handlers) throws Exception {
    TriggerSettings settings =
        new TriggerSettings(
            usual.source(),
            checkpoint(),
            usual.batching(),
            usual.failures(),
            new TriggerSettings.Pace(NEVER, FAST.discoveryInterval(), Duration.ZERO));
    return TriggerGroup.start(
        Stream.of(handlers).map(one -> new TriggerGroup.Trigger("name", settings, one)).toList(),
        PATIENCE);
  }

  private static String key(StreamRecord record) throws IOException {
    return JsonTree.parse(record.json().array()).get("dynamodb").get("Keys").json();
  }

  @Test
  void aWaitCoversNewShardsAndSkipsWindowsAndPolls() throws Exception {
    streams.shard("a", null);
    try (TriggerGroup group = start(with(batching(100, NEVER, 1)), handler)) {
      assertEquals(0, group.awaitIdle(PATIENCE));
      fill("a", 3);
      assertEquals(3, group.awaitIdle(PATIENCE));
      fill("a", 1);
      streams.split("a", "b", "c");
      fill("c", 250);
      assertEquals(251, group.awaitIdle(PATIENCE));
    }
    assertFalse(Files.exists(checkpoint()));
  }

  @Test
  void aWaitCoversWhatHandlersWrite() throws Exception {
    streams.shard("a", null);
    streams.shard("b", null);
    AtomicInteger echoes = new AtomicInteger();
    TriggerHandler echo =
        batch -> {
          if (echoes.incrementAndGet() < 20) {
            fill(batch.shardId().equals("a") ? "b" : "a", 1);
          }
          return DELIVERED;
        };
    try (TriggerGroup group = start(settings(), handler, echo)) {
      fill("a", 1);
      assertEquals(40, group.awaitIdle(PATIENCE));
    }
  }

  @Test
  void filteredRecordsAreNotAwaited() throws Exception {
    streams.shard("a", null);
    fill("a", 5);
    String wanted = streams.insert("a", "key", 5);
    fill("a", 5);
    String filter = "{\"dynamodb\":{\"SequenceNumber\":[\"" + wanted + "\"]}}";
    try (TriggerGroup group = start(with(batching(1, Duration.ZERO, 1, filter)), handler)) {
      assertEquals(1, group.awaitIdle(PATIENCE));
      assertEquals(wanted, handler.batches().getFirst().firstSequenceNumber());
    }
  }

  @Test
  void aWaitReportsABatchThatKeepsFailingAndRetriesItAtOnceNextTime() throws Exception {
    streams.shard("a", null);
    fill("a", 1);
    AtomicBoolean isFixed = new AtomicBoolean();
    try (TriggerGroup group =
        start(settings(), _ -> isFixed.get() ? DELIVERED : new DeliveryOutcome.Failed("broken"))) {
      assertEquals(
          "name: a batch keeps failing: broken",
          assertThrows(TriggerException.class, () -> group.awaitIdle(PATIENCE)).getMessage());
      isFixed.set(true);
      assertEquals(1, group.awaitIdle(PATIENCE));
    }
  }

  @Test
  void aWaitReportsLostRecordsOnce() throws Exception {
    streams.shard("a", null);
    fill("a", 1);
    TriggerSettings.Failures twice =
        new TriggerSettings.Failures(
            OptionalInt.of(1), Optional.empty(), false, PATIENCE, Optional.empty());
    try (TriggerGroup group = start(with(twice), _ -> new DeliveryOutcome.Failed("broken"))) {
      assertEquals(
          "name: records were given up: broken",
          assertThrows(TriggerException.class, () -> group.awaitIdle(PATIENCE)).getMessage());
      assertEquals(0, group.awaitIdle(PATIENCE));
    }
  }

  @Test
  void aWaitTimesOutAndClosingCancelsEveryLane() throws Exception {
    streams.shard("a", null);
    streams.insert("a", "x", 0);
    streams.insert("a", "y", 0);
    CountDownLatch begun = new CountDownLatch(2);
    CountDownLatch cancelled = new CountDownLatch(2);
    TriggerHandler hanging =
        _ -> {
          begun.countDown();
          try {
            new CountDownLatch(1).await();
          } finally {
            cancelled.countDown();
          }
          return DELIVERED;
        };
    try (TriggerGroup group = start(with(batching(10, Duration.ZERO, 2)), hanging)) {
      begun.await();
      assertEquals(
          "name: timed out",
          assertThrows(TriggerException.class, () -> group.awaitIdle(Duration.ofMillis(1)))
              .getMessage());
    }
    assertEquals(0, cancelled.getCount());
  }

  @Test
  void aWaitFailsOnceTheStreamHasEnded() throws Exception {
    streams.shard("a", null);
    try (TriggerGroup group = start(settings(), handler)) {
      fill("a", 2);
      streams.closeShard("a");
      streams.disable();
      assertEquals(
          "name: the stream was disabled or its table deleted, so later changes are not delivered",
          assertThrows(TriggerException.class, () -> group.awaitIdle(PATIENCE)).getMessage());
    }
  }

  @Test
  void aTableWithoutAStreamFailsTheStart() {
    streams.tableWithoutStream();
    String message =
        assertThrows(TriggerException.class, () -> start(settings(), handler)).getMessage();
    assertTrue(message.contains("has no stream"), message);
  }

  @Test
  void lanesKeepTheOrderOfEachItemDespiteFailures() throws Exception {
    streams.shard("a", null);
    Random random = new Random(1);
    for (int index = 0; index < 400; index++) {
      streams.insert("a", "key" + random.nextInt(9), index);
    }
    Map<String, String> last = new ConcurrentHashMap<>();
    Set<String> failed = ConcurrentHashMap.newKeySet();
    Set<String> busy = ConcurrentHashMap.newKeySet();
    List<String> faults = new CopyOnWriteArrayList<>();
    TriggerHandler checking =
        batch -> {
          for (StreamRecord record : batch.records()) {
            String number = record.sequenceNumber();
            if (number.endsWith("7000") && failed.add(number)) {
              return new DeliveryOutcome.PartlyFailed(Set.of(number));
            }
            boolean isAlone = busy.add(key(record));
            Thread.yield();
            String before = last.put(key(record), number);
            if (!isAlone
                || batch.records().size() > 5
                || (before != null && before.compareTo(number) >= 0)) {
              faults.add(batch.toString());
            }
            busy.remove(key(record));
          }
          return DELIVERED;
        };
    try (TriggerGroup group = start(with(batching(5, Duration.ZERO, 4)), checking)) {
      assertEquals(400, group.awaitIdle(PATIENCE));
    }
    assertEquals(List.of(), faults);
    assertFalse(failed.isEmpty());
  }

  @Test
  void theCheckpointStaysBeforeTheFirstRecordOfAFailingLane() throws Exception {
    streams.shard("a", null);
    streams.insert("a", "good", 0);
    String bad = streams.insert("a", "bad", 0);
    streams.insert("a", "good", 1);
    CountDownLatch both = new CountDownLatch(2);
    TriggerHandler partial =
        batch -> {
          boolean isBad = batch.firstSequenceNumber().equals(bad);
          both.countDown();
          both.await();
          return isBad ? new DeliveryOutcome.Failed("broken") : DELIVERED;
        };
    try (RunningConsumer consumer =
        RunningConsumer.start(with(batching(5, Duration.ZERO, 2)), partial)) {
      both.await();
      consumer.stop();
      assertEquals(TriggerConsumer.End.STOPPED, consumer.end());
    }
    streams.closeShard("a");
    streams.disable();
    try (RunningConsumer consumer = RunningConsumer.start(settings(), handler)) {
      consumer.end();
    }
    assertEquals(bad, handler.batches().getFirst().firstSequenceNumber());
  }
}
