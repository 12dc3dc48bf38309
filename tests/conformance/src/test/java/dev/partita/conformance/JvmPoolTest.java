package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What other tests assume of servers in pooled JVMs. */
@Tag("slow")
class JvmPoolTest {
  @TempDir Path directory;

  @Test
  void theNextServerSharesNothingButTheJvm() {
    Server first = Server.of(ServerProcess.startPooled(directory.resolve("first")));
    Tables.withPartitionKey(first.sdk());
    first.close();
    assertFalse(first.process().isAlive());
    assertThrows(
        IllegalStateException.class, () -> ServerProcess.start(directory.resolve("first")));
    try (Server second = Server.of(ServerProcess.startPooled(directory.resolve("second")))) {
      first.kill();
      assertEquals(List.of(), second.sdk().listTables().tableNames());
      assertEquals(
          1, second.process().output().stream().filter(l -> l.startsWith("ready")).count());
    }
  }

  @Test
  void aStoppedServerRestartsWithItsData() {
    Server first = Server.of(ServerProcess.startPooled(directory.resolve("data")));
    Tables.withPartitionKey(first.sdk());
    assertEquals(0, first.process().stop());
    assertFalse(first.process().isAlive());
    try (first;
        Server second = Server.of(ServerProcess.startPooled(directory.resolve("data")))) {
      assertEquals(1, second.sdk().listTables().tableNames().size());
    }
  }

  @Test
  void aSignalDuringTheStartIsNotLost() {
    ServerProcess.startPooled(directory.resolve("first")).close();
    ServerProcess starting =
        ServerProcess.launchPooled(JvmPool.SINGLE_SERVERS, directory.resolve("second"), Map.of());
    int exitCode = starting.terminate();
    assertTrue(exitCode == 143 || exitCode == 0, () -> exitCode + ": " + starting.output());
  }

  @Test
  void signalsAndFailuresEndTheProcess() {
    ServerProcess server = ServerProcess.startPooled(directory.resolve("data"));
    assertEquals(0, server.terminate());
    assertTrue(ProcessHandle.of(server.pid()).isEmpty());
    ServerProcess refused =
        ServerProcess.launchPooled(
            JvmPool.SINGLE_SERVERS, directory.resolve("data"), Map.of("PARTITA_REGION", "Mars!"));
    assertFalse(refused.awaitReady());
    assertEquals(2, refused.awaitExit());
  }
}
