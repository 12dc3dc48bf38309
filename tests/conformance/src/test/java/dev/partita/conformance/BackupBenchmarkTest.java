package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.client.JsonTree;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupBenchmarkTest {
  @Test
  void everyStepIsReportedAndNoTableRemains(@TempDir Path directory) throws Exception {
    try (Server server = Server.start(directory, TransferFixture.options(directory))) {
      String command =
          "bench --backups lake --data-size 1 --item-size 2000 --backup-rounds 1"
              + " --warm-up 0 --duration 0.5 --connections 2 --timeout 120 --json";
      CommandRun run = LocalCommand.run(server.address(), command.split(" ", -1));
      assertEquals(0, run.exitCode(), run.output());
      JsonTree report =
          TransferFixture.json(run.output().substring(run.output().indexOf("{\"items\"")));
      assertEquals("500", report.get("items").text());
      assertEquals(8, report.get("rows").elements().size());
      assertEquals(List.of(), server.sdk().listBackups(r -> r.backupType("ALL")).backupSummaries());
      Patience.await(
          "the tables are deleted", () -> server.sdk().listTables().tableNames().isEmpty());
    }
  }

  @Test
  @Tag("long")
  void encryptionIsCompared() throws Exception {
    CommandRun run =
        CommandRun.of("bench encryption --data-size 1 --rounds 1 --json".split(" ", -1));
    assertEquals(0, run.exitCode(), run.output());
    JsonTree report =
        TransferFixture.json(run.output().substring(run.output().indexOf("{\"items\"")));
    assertEquals(1, report.get("backups").elements().size());
    assertEquals(1, report.get("restores").elements().size());
  }

  @Test
  @Tag("long")
  void restoresFromBothStoresAreCompared() throws Exception {
    CommandRun run = CommandRun.of("bench restore --data-size 1 --rounds 1 --json".split(" ", -1));
    assertEquals(0, run.exitCode(), run.output());
    JsonTree report =
        TransferFixture.json(run.output().substring(run.output().indexOf("{\"items\"")));
    assertEquals("250", report.get("items").text());
    assertEquals(1, report.get("rounds").elements().size());
  }
}
