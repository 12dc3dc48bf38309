package dev.partita.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Columns;
import dev.partita.client.JsonTree;
import dev.partita.json.JsonRecord;
import dev.partita.server.admin.response.BackupResponses.Archive;
import dev.partita.server.admin.response.BackupResponses.Listing;
import dev.partita.server.admin.response.BackupResponses.StoredArchive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita backup list}. */
@Command(
    name = "list",
    description = "Lists the archives in the object store, including those of other databases.")
final class ListCommand extends BackupSubcommand {
  @Option(names = "--json", description = "Prints JSON, with ARNs and sizes.")
  boolean json;

  @Option(names = "--databases", description = "Lists the databases that wrote the archives.")
  boolean databases;

  ListCommand(Map<String, String> environment, Surroundings surroundings) {
    super(environment, surroundings);
  }

  @Override
  void run(BackupSession session) throws IOException, InterruptedException {
    if (json && databases) {
      throw wrongOptions("--databases and --json exclude each other; the JSON has both lists");
    }
    String response = session.admin().get("backup/list");
    Listing stored = JsonRecord.parse(Listing.class, response);
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "ID",
            "TABLE",
            "KIND",
            "STATUS",
            "ITEMS",
            "TIME",
            "NAME OR START",
            "DATABASE",
            "REGION"));
    for (StoredArchive each : stored.archives()) {
      Archive archive = each.archive();
      rows.add(
          List.of(
              archive.id(),
              archive.tableName(),
              archive.kind(),
              archive.status(),
              Long.toString(archive.items()),
              archive.time(),
              Objects.toString(
                  archive.kind().equals("RECOVERY") ? archive.earliestTime() : archive.backupName(),
                  ""),
              Objects.toString(each.database(), "-"),
              Objects.toString(each.region(), "-")));
    }
    if (json) {
      session.print(JsonTree.parse(response.getBytes(UTF_8)).json());
    } else if (databases) {
      session.print(DatabaseTable.of(stored.databases()));
    } else {
      session.print(Columns.of(rows, Set.of(4)).stripTrailing());
    }
    stored.problems().forEach(session::fail);
  }
}
