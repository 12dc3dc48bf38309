package dev.partita.triggers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.partita.triggers.TriggerSettings.Start;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** The tests run concurrently, since they mostly wait for the watermark to pass. */
class GaplessConsumerTest extends TriggerConsumerFixture {
  private final List<String> delivered = new CopyOnWriteArrayList<>();

  @BeforeEach
  void recordPositions() throws Exception {
    streams.shard("a", null);
    catchUp();
  }

  private RunningConsumer start() {
    return RunningConsumer.start(
        TriggerConsumer.gapless(
            settings(Start.LATEST),
            batch -> {
              batch.records().forEach(record -> delivered.add(record.sequenceNumber()));
              return new DeliveryOutcome.Delivered();
            }));
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "timed out");
      Thread.sleep(5);
    }
  }

  private static boolean isPast(RunningConsumer consumer, long nanos) {
    return consumer.progress().deliveredThroughNanos().orElse(nanos - 1) >= nanos;
  }

  private void catchUp() throws InterruptedException {
    long now = System.nanoTime();
    try (RunningConsumer consumer = start()) {
      await(() -> isPast(consumer, now));
    }
  }

  private void assertGap() {
    for (int attempt = 0; attempt < 2; attempt++) {
      try (RunningConsumer consumer = start()) {
        TriggerException failure = assertThrows(TriggerException.class, consumer::end);
        assertTrue(failure.isGap(), failure.getMessage());
      }
    }
  }

  @Test
  @Execution(CONCURRENT)
  void recordsTrimmedBeforeTheFirstDeliveryAreAGap() {
    fill("a", 2);
    streams.trim("a");
    assertGap();
  }

  @Test
  @Execution(CONCURRENT)
  void recordsTrimmedAfterACheckpointAreAGap() throws Exception {
    fill("a", 2);
    catchUp();
    fill("a", 1);
    streams.trim("a");
    assertGap();
  }

  /** Reads a record that is about to expire, and then loses it and its position. */
  private String readAndTrim() throws InterruptedException {
    streams.insert("a", "k", 0);
    String old = streams.change("a", EventName.MODIFY, "k", 1, Instant.now().minusSeconds(86_400));
    catchUp();
    streams.trimWithPosition("a");
    return old;
  }

  @Test
  @Execution(CONCURRENT)
  void aTrimmedPositionWithoutUnreadRecordsIsNoGap() throws Exception {
    String old = readAndTrim();
    catchUp();
    String next = streams.insert("a", "k", 2);
    catchUp();
    assertEquals(List.of(old, next), delivered.subList(1, delivered.size()));
  }

  @Test
  @Execution(CONCURRENT)
  void aTrimmedPositionThatWasCurrentADayAgoIsAGap() throws Exception {
    readAndTrim();
    String dayAgo = "\"currentAt\":\"" + Instant.now().minusSeconds(86_400) + "\"";
    Files.writeString(checkpoint(), text().replaceAll("\"currentAt\":\"[^\"]+\"", dayAgo));
    assertGap();
  }

  @Test
  @Execution(CONCURRENT)
  void aTrimmedPositionOfAnEarlierReleaseIsAGap() throws Exception {
    readAndTrim();
    Files.writeString(checkpoint(), text().replaceAll(",\"times\":.*", "}"));
    assertGap();
  }

  @Test
  @Execution(CONCURRENT)
  void anOldShardWithoutNewRecordsMayLoseItsBeginning() throws Exception {
    String old = "shardId-%020d-0a1b2c3d".formatted(System.currentTimeMillis() - 86_400_000);
    streams.shard(old, null);
    Files.delete(checkpoint());
    catchUp();
    streams.trimWithPosition(old);
    List<String> written = fill(old, 2);
    catchUp();
    assertEquals(written, delivered);
  }

  @Test
  @Execution(CONCURRENT)
  void aBacklogBehindEmptyPagesIsNotCaughtUp() throws Exception {
    List<String> written = fill("a", 2);
    Thread.sleep(600);
    streams.emptyPages("a", 90);
    long now = System.nanoTime() - 550_000_000L;
    try (RunningConsumer consumer = start()) {
      await(() -> isPast(consumer, now));
      assertEquals(written, delivered);
    }
  }

  @Test
  @Execution(CONCURRENT)
  void readingAheadCrossesMoreEmptyPages() throws Exception {
    try (RunningConsumer consumer = start()) {
      await(() -> consumer.progress().deliveredThroughNanos().isPresent());
      streams.emptyPages("a", 600);
      List<String> written = fill("a", 2);
      long now = System.nanoTime();
      consumer.progress().readAhead(1_000, now);
      await(() -> isPast(consumer, now));
      assertEquals(written, delivered);
    }
  }

  @Test
  @Execution(CONCURRENT)
  void malformedPagesAreRetriedAndEndNoShard() throws Exception {
    List<String> written = fill("a", 2);
    streams.garble("{}", "{\"Records\":[{", "<html>", "");
    catchUp();
    assertEquals(written, delivered);
  }

  @Test
  @Execution(CONCURRENT)
  void anUnfinishedShardThatExpiresIsAGap() {
    streams.split("a", "b");
    streams.removeShard("a");
    assertGap();
  }

  @Test
  @Execution(CONCURRENT)
  void anUnseenGenerationThatExpiresIsAGap() throws Exception {
    streams.closeShard("a");
    try (RunningConsumer _ = start()) {
      await(() -> checkpoint().toFile().exists() && text().contains("finished"));
    }
    streams.removeShard("a");
    streams.shard("grandchild", null);
    assertGap();
  }

  private String text() {
    try {
      return Files.readString(checkpoint());
    } catch (IOException failed) {
      throw new AssertionError(failed);
    }
  }

  @Test
  @Execution(CONCURRENT)
  void aFinishedParentMayExpire() throws Exception {
    streams.split("a", "b");
    catchUp();
    streams.removeShard("a");
    List<String> written = fill("b", 2);
    catchUp();
    assertEquals(written, delivered);
  }

  @Test
  @Execution(CONCURRENT)
  void onlyRecordsBeforeTheFirstRecentOneAreSkippedByTime() throws Exception {
    Instant old = Instant.now().minusSeconds(3_600);
    streams.change("a", EventName.INSERT, "k", 1, old);
    String recent = streams.insert("a", "k", 2);
    String afterClockStep = streams.change("a", EventName.MODIFY, "k", 3, old);
    catchUp();
    assertEquals(List.of(recent, afterClockStep), delivered);
  }

  @Test
  @Execution(CONCURRENT)
  void theWatermarkWaitsForTheChildrenOfAClosedShard() throws Exception {
    try (RunningConsumer consumer = start()) {
      streams.closeShard("a");
      long closed = System.nanoTime();
      await(() -> System.nanoTime() - closed > 1_000_000_000L);
      assertEquals(false, isPast(consumer, closed));
      streams.shard("b", "a");
      List<String> written = fill("b", 3);
      await(() -> isPast(consumer, closed));
      assertEquals(written, delivered);
    }
  }

  @Test
  @Execution(CONCURRENT)
  void shardsThatAreRetryingHoldNoMemory() throws Exception {
    try (FakeStreams failing = new FakeStreams()) {
      int shards = (int) (Runtime.getRuntime().maxMemory() / 4 / (32 << 20)) + 1;
      for (int shard = 0; shard < shards; shard++) {
        failing.shard("failing" + shard, null);
      }
      failing.fail("GetRecords", 100_000, 500, "InternalServerError");
      TriggerSettings.Source source =
          new TriggerSettings.Source(
              failing.endpoint(),
              "us-east-1",
              Optional.empty(),
              new TriggerSettings.StreamName.Arn(FakeStreams.ARN),
              Start.LATEST);
      TriggerSettings settings = new TriggerSettings(source, directory.resolve("failing"));
      try (RunningConsumer _ = RunningConsumer.start(TriggerConsumer.gapless(settings, handler))) {
        await(() ->
            failing.requests().stream().filter(name -> name.endsWith("GetRecords")).count()
                > 2L * shards);
        List<String> written = fill("a", 3);
        catchUp();
        assertEquals(written, delivered);
      }
    }
  }
}
