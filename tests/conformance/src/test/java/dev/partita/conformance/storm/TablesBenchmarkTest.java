package dev.partita.conformance.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import dev.partita.conformance.CommandRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code partita bench tables} in miniature. Its times are not judged. */
@Tag("slow")
class TablesBenchmarkTest {
  @TempDir private Path directory;

  @Test
  void nothingIsLostInAnOutageWithAKillAndEveryRowIsReported() throws Exception {
    Map<String, String> environment =
        Map.of(
            "PARTITA_COMMAND", Installation.in(directory).launcher().toString(),
            "PARTITA_JAVA_HOME", System.getProperty("java.home"),
            "PARTITA_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
    String command = "bench tables --tables 10 --backups 20 --duration 1 --json";

    CommandRun run = CommandRun.of(environment, "", command.split(" ", -1));

    assertEquals(0, run.exitCode(), run.output());
    String json = run.output().substring(run.output().indexOf("[{\"figure\""));
    Map<String, JsonTree> rows = new HashMap<>();
    for (JsonTree row : JsonTree.parse(json.getBytes(StandardCharsets.UTF_8)).elements()) {
      rows.put(row.get("figure").text(), row);
    }
    assertEquals(10, rows.get("outage: tables with nothing lost").get("full").number().intValue());
    assertTrue(rows.get("backup: store requests").get("small").number().intValue() > 0, json);
    assertEquals(15, rows.size(), json);
  }

  @Test
  void anImpossibleRowIsRejected() throws Exception {
    for (String row : new String[] {"status", "idle,speed"}) {
      CommandRun run = CommandRun.of("bench", "tables", "--rows", row);
      assertEquals(2, run.exitCode(), run.output());
    }
  }
}
