package dev.partita.cli.cluster;

import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.Backlog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The backlogs in {@code partita cluster status}. */
final class BacklogText {
  private BacklogText() {}

  static String table(List<Backlog> backlogs) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("backlog", "oldest change", "in table", "stalled tables"));
    for (Backlog backlog : backlogs) {
      rows.add(
          List.of(
              Printable.line(backlog.kind()),
              TimeUnit.MILLISECONDS.toSeconds(backlog.ageMillis()) + " s",
              Printable.line(backlog.tableName()),
              String.valueOf(backlog.stalledTables())));
    }
    return Columns.of(rows, Set.of());
  }
}
