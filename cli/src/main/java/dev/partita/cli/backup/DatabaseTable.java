package dev.partita.cli.backup;

import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.BackupResponses.Database;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Shows the databases of an object store, so that an operator can recognize the lost one. */
final class DatabaseTable {
  private static final int TABLES_MAX = 5;

  private DatabaseTable() {}

  static String of(List<Database> databases) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("DATABASE", "REGION", "LATEST", "ITEMS", "SERVER", "TABLES"));
    for (Database database : databases) {
      List<String> tables = database.tables();
      rows.add(
          List.of(
              database.id(),
              Printable.line(database.region()),
              Objects.toString(database.time(), "-"),
              Long.toString(database.items()),
              database.isOwn() ? "this one" : Printable.line(database.server()),
              tables.stream().limit(TABLES_MAX).collect(Collectors.joining(", "))
                  + (tables.size() > TABLES_MAX
                      ? " and " + (tables.size() - TABLES_MAX) + " more"
                      : "")));
    }
    return Columns.of(rows, Set.of(3)).stripTrailing();
  }
}
