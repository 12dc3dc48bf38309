package dev.partita.cli.regions;

import dev.partita.cli.text.Columns;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita regions status}. */
@Command(
    name = "status",
    description = "Shows a region's links, and the replication of each table to each other region.")
final class StatusCommand extends RegionsSubcommand {
  @Option(names = "--json", description = "Prints JSON instead of text.")
  boolean isJson;

  StatusCommand(Map<String, String> environment) {
    super(environment);
  }

  @Override
  int run(PrintWriter out) throws IOException {
    JsonTree status = get("regions");
    out.print(isJson ? status.json() + "\n" : render(status));
    return 0;
  }

  private static String render(JsonTree status) {
    List<List<String>> links = new ArrayList<>();
    links.add(List.of("LINK TO", "STATE", "CLOCK AHEAD", "DETAIL"));
    for (JsonTree link : status.get("Links").elements()) {
      links.add(
          List.of(
              text(link, "Region"),
              text(link, "Connected").equals("true") ? "up" : "down",
              number(link, "ClockAheadMillis") + " ms",
              text(link, "Detail")));
    }
    List<List<String>> tables = new ArrayList<>();
    tables.add(
        List.of("TABLE", "TO", "STATE", "LAG", "BACKLOG", "SENT", "CONFLICTS", "RESYNCS", ""));
    for (JsonTree table : status.get("Tables").elements()) {
      for (JsonTree replica : table.get("Replicas").elements()) {
        tables.add(
            List.of(
                text(table, "TableName"),
                text(replica, "Region"),
                text(replica, "State"),
                number(replica, "LagMillis") + " ms",
                text(replica, "BacklogChanges"),
                text(replica, "SentItems"),
                text(replica, "Conflicts"),
                text(replica, "Resyncs"),
                text(replica, "Error")));
      }
    }
    return "Region "
        + text(status, "Region")
        + "\n\n"
        + Columns.of(links, Set.of(2))
        + "\n"
        + (tables.size() == 1 ? "No global tables.\n" : Columns.of(tables, Set.of(3, 4, 5, 6, 7)));
  }
}
