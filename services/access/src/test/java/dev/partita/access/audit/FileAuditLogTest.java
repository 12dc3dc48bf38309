package dev.partita.access.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.partita.base.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileAuditLogTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path directory;

  private Path file() {
    return directory.resolve("logs").resolve("audit.log");
  }

  private AuditSettings settings() {
    return new AuditSettings(file(), 1 << 20);
  }

  private static AuditRecord record(String action) {
    return new AuditRecord(
        "arn:user",
        "KEY",
        action,
        List.of("t"),
        "::1",
        true,
        AuditRecord.Decision.DENIED,
        "no",
        null);
  }

  private static List<JsonNode> lines(Path file) throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      assertTrue(line.matches("[ -~]+"), line);
      lines.add(JSON.readTree(line));
    }
    return lines;
  }

  private static void await(BooleanSupplier holds) throws InterruptedException {
    while (!holds.getAsBoolean()) {
      Thread.sleep(2);
    }
  }

  @Test
  void anyTextStaysOneLineOfBoundedLength() throws IOException {
    SplittableRandom random = new SplittableRandom(Long.getLong("partita.seed", 1));
    List<String> actions = new ArrayList<>(List.of("\"}\n{\"decision\":\"allowed\\"));
    for (int i = 0; i < 100; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(20, 0, i % 2 == 0 ? 128 : 65_536).forEach(next -> text.append((char) next));
      actions.add(text.toString());
    }
    try (FileAuditLog log = FileAuditLog.open(settings(), Clock.SYSTEM)) {
      actions.forEach(action -> log.record(record(action)));
      log.record(record("x".repeat(1 << 20)));
    }
    actions.add("x".repeat(AuditLines.TEXT_LENGTH_MAX) + "...");
    List<JsonNode> lines = lines(file());
    assertEquals(actions, lines.stream().map(line -> line.get("action").asText()).toList());
    assertEquals("denied", lines.getFirst().get("decision").asText());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
  }

  @Test
  void theOldestFilesAreDeleted() throws IOException {
    try (FileAuditLog log = FileAuditLog.open(settings(), Clock.SYSTEM)) {
      for (int i = 0; i < 3000; i++) {
        log.record(record(i + " " + "x".repeat(450)));
      }
    }
    long bytes = 0;
    int expected = 2999;
    for (int age = 0; age < RotatedFile.FILES; age++) {
      Path part = age == 0 ? file() : Path.of(file() + "." + age);
      bytes += Files.size(part);
      for (JsonNode line : lines(part).reversed()) {
        assertTrue(line.get("action").asText().startsWith(expected-- + " "), line::toString);
      }
    }
    assertTrue(bytes <= 1 << 20 && expected > 0, "bytes=" + bytes);
    assertFalse(Files.exists(Path.of(file() + "." + RotatedFile.FILES)));
  }

  @Test
  void aFullQueueDropsAndCounts() throws IOException {
    FileAuditLog log = new FileAuditLog(settings(), Clock.SYSTEM, 10_000);
    for (int i = 0; i < 1000; i++) {
      log.record(record("a"));
    }
    log.start();
    log.close();
    assertEquals(1000, log.written() + log.dropped());
    assertTrue(log.written() > 0 && log.written() < 50, "written=" + log.written());
    assertEquals(log.dropped(), lines(file()).getLast().get("dropped").asLong());
  }

  @Test
  void writingResumesAfterAFailure() throws Exception {
    try (FileAuditLog log = FileAuditLog.open(settings(), Clock.SYSTEM)) {
      Files.delete(file());
      Files.delete(file().getParent());
      Files.createFile(file().getParent());
      log.record(record("lost"));
      await(() -> log.dropped() == 1);
      Files.delete(file().getParent());
      log.record(record("kept"));
    }
    List<JsonNode> lines = lines(file());
    assertEquals("kept", lines.getFirst().get("action").asText());
    assertEquals(1, lines.getLast().get("dropped").asLong());
  }

  @Test
  void aTornLineDoesNotSwallowTheNextRecord() throws IOException {
    Files.createDirectories(file().getParent());
    Files.writeString(file(), "{\"time\":");
    try (FileAuditLog log = FileAuditLog.open(settings(), Clock.SYSTEM)) {
      log.record(record("next"));
    }
    assertEquals("next", JSON.readTree(Files.readAllLines(file()).get(1)).get("action").asText());
  }

  @Test
  void anUnusablePathIsNamed() {
    AuditSettings wrong = new AuditSettings(directory, 1 << 20);
    String message =
        assertThrows(IOException.class, () -> FileAuditLog.open(wrong, Clock.SYSTEM)).getMessage();
    assertTrue(message.startsWith("failed to open the audit log " + directory), message);
  }
}
