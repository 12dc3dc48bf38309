package dev.partita.triggers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs real commands. */
class CommandTargetTest {
  private static final String READ = "cat >/dev/null; ";

  @TempDir private Path directory;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private CommandTarget shell(boolean reports, String script) {
    return new CommandTarget(List.of("sh", "-c", script), reports, out, err);
  }

  private static String text(ByteArrayOutputStream output) {
    return output.toString(StandardCharsets.UTF_8);
  }

  @Test
  void theEventIsOnItsStandardInput() throws Exception {
    Path file = directory.resolve("event.json");
    StreamBatch batch = Records.batch(1, 3);
    assertEquals(
        new DeliveryOutcome.Delivered(),
        shell(false, "cat > " + file + "; echo done; echo noted >&2").handle(batch));
    assertEquals(
        "{\"Records\":[{\"number\":1},{\"number\":2},{\"number\":3}]}", Files.readString(file));
    assertEquals("done\n", text(out));
    assertEquals("noted\n", text(err));
  }

  @Test
  void findsProgramsAsTheSystemDoes() throws Exception {
    Path program = Files.createFile(directory.resolve("tool"));
    assertFalse(CommandTarget.isProgram("tool", "/nowhere:" + directory));
    assertTrue(program.toFile().setExecutable(true));
    assertTrue(CommandTarget.isProgram("tool", "/nowhere:" + directory));
    assertTrue(CommandTarget.isProgram(program.toString(), "/nowhere"));
    assertFalse(CommandTarget.isProgram("tool", "/nowhere"));
    assertFalse(CommandTarget.isProgram(directory.toString(), "/nowhere"));
  }

  @Test
  void theEndOfWhatAFailingCommandPrintsIsTheCause() throws Exception {
    DeliveryOutcome outcome =
        shell(false, "head -c 100000 /dev/zero | tr '\\0' x; echo; echo it is full >&2; exit 3")
            .handle(Records.batch(1, 1));
    String cause = assertInstanceOf(DeliveryOutcome.Failed.class, outcome).cause();
    assertTrue(cause.startsWith("sh ended with 3: ..."), cause);
    assertTrue(cause.endsWith("xxx\nit is full"), cause);
    assertTrue(cause.length() < 2100, () -> Integer.toString(cause.length()));
    assertEquals(100_001, out.size());
  }

  @Test
  void aLargeEventMustBeRead() throws Exception {
    StreamBatch large =
        new StreamBatch(
            "arn",
            "shard",
            List.of(Records.record(1, Instant.EPOCH, "{\"x\":\"" + "x".repeat(3_000_000) + "\"}")));
    assertInstanceOf(DeliveryOutcome.Failed.class, shell(false, "exit 0").handle(large));
    assertInstanceOf(DeliveryOutcome.Failed.class, shell(false, "exit 1").handle(large));
    assertEquals(
        new DeliveryOutcome.Delivered(), shell(false, "test $(wc -c) = 3000022").handle(large));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void unreadInputFailsTheBatch() throws Exception {
    for (String script : List.of("true", "sleep 0.1")) {
      assertEquals(
          new DeliveryOutcome.Delivered(), shell(false, READ + script).handle(Records.batch(1, 2)));
      DeliveryOutcome unread = shell(false, script).handle(Records.batch(1, 2));
      String cause = assertInstanceOf(DeliveryOutcome.Failed.class, unread).cause();
      assertTrue(cause.startsWith("sh did not read") && cause.contains("--handler"), cause);
    }
  }

  @Test
  void itsOutputSaysWhichRecordsFailed() throws Exception {
    String answer = "{\"batchItemFailures\":[{\"itemIdentifier\":\"2\"}]}";
    assertEquals(
        new DeliveryOutcome.PartlyFailed(Set.of("2")),
        shell(true, READ + "echo '" + answer + "'").handle(Records.batch(1, 3)));
    assertEquals(
        new DeliveryOutcome.Delivered(), shell(true, READ + "true").handle(Records.batch(1, 3)));
    assertInstanceOf(
        DeliveryOutcome.Failed.class, shell(true, READ + "echo done").handle(Records.batch(1, 3)));
    assertInstanceOf(
        DeliveryOutcome.Failed.class,
        shell(true, READ + "head -c 3000000 /dev/zero | tr '\\0' ' '").handle(Records.batch(1, 3)));
    assertEquals("", text(out));
  }

  @Test
  void aCommandWhoseTimeIsOverIsEndedWithItsChildren() throws Exception {
    Path started = directory.resolve("started");
    Path survived = directory.resolve("survived");
    CommandTarget target =
        shell(false, "sh -c 'echo $$ > " + started + "; sleep 999; touch " + survived + "'; true");
    // On a busy machine, starting the child may take longer than the first timeout.
    for (int millis = 1000; !Files.exists(started) || Files.size(started) == 0; millis *= 2) {
      DeliveryOutcome outcome =
          new TimedDelivery(target, Duration.ofMillis(millis)).deliver(Records.batch(1, 1));
      assertEquals(new DeliveryOutcome.Failed("timed out after " + millis + " ms"), outcome);
    }
    ProcessHandle.of(Long.parseLong(Files.readString(started).strip()))
        .ifPresent(child -> child.onExit().join());
    assertFalse(Files.exists(survived));
  }

  @Test
  void aChildThatStaysBehindIsNotWaitedFor() throws Exception {
    Path pid = directory.resolve("pid");
    assertEquals(
        new DeliveryOutcome.Delivered(),
        shell(false, READ + "sleep 999 & echo $! > " + pid + "; echo started")
            .handle(Records.batch(1, 1)));
    ProcessHandle child =
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
    assertTrue(child.isAlive());
    assertTrue(child.destroy());
    assertEquals("started\n", text(out));
  }

  @Test
  void aProgramThatIsNotThereIsAFailure() throws Exception {
    CommandTarget target =
        new CommandTarget(List.of(directory.resolve("none").toString()), false, out, err);
    DeliveryOutcome outcome =
        new TimedDelivery(target, TriggerConsumerFixture.PATIENCE).deliver(Records.batch(1, 1));
    String cause = assertInstanceOf(DeliveryOutcome.Failed.class, outcome).cause();
    assertTrue(cause.contains("none"), cause);
  }
}
