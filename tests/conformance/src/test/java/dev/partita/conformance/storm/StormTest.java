package dev.partita.conformance.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server with little memory must survive every attack. {@code -Dpartita.storm.seconds} sets the
 * total time, {@code -Dpartita.storm.attacks} a pattern for the names of the attacks to run, {@code
 * -Dpartita.storm.mebibytes} the memory.
 */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "is about the memory of one process")
@Tag("slow")
class StormTest {
  private static final Duration DURATION =
      Duration.ofSeconds(Integer.getInteger("partita.storm.seconds", 30));

  private static final Pattern ATTACKS =
      Pattern.compile(System.getProperty("partita.storm.attacks", ""));

  private static final int MEBIBYTES = Integer.getInteger("partita.storm.mebibytes", 512);

  @Test
  void aServerWithLittleMemoryBearsEveryAttack(@TempDir Path directory) throws Exception {
    ProcessBuilder command =
        Installation.in(directory.resolve("partita"))
            .start(
                Storm.OPEN_FILES_MAX,
                List.of(
                    "--memory",
                    MEBIBYTES + "M",
                    "--data",
                    directory.resolve("data").toString(),
                    "--replication-groups",
                    "3"));
    try (ServerProcess server = ServerProcess.start(command);
        SteadyClient steady = SteadyClient.start(server.address())) {
      List<Storm.Result> results = Storm.over(server, steady, DURATION, ATTACKS);
      assertTrue(server.isAlive(), () -> "it ended: " + server.output());
      assertEquals(Set.of(), steady.missing(), "acknowledged and lost");
      for (Storm.Result result : results) {
        assertEquals(List.of(), result.waits().lost(), result.attack());
        assertTrue(result.residentBytes() <= (long) MEBIBYTES << 20, result::line);
        assertEquals(0, result.waits().unservedCount(), result.attack());
      }
    }
  }
}
