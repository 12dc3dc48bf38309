package dev.partita.cli.regions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import dev.partita.json.JsonRecord;
import dev.partita.server.admin.response.RegionResponses.Link;
import dev.partita.server.admin.response.RegionResponses.Replica;
import dev.partita.server.admin.response.RegionResponses.Status;
import dev.partita.server.admin.response.RegionResponses.Table;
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
  int run(AdminClient client, PrintWriter out) throws IOException {
    String response = client.get("regions");
    out.print(
        isJson
            ? JsonTree.parse(response.getBytes(UTF_8)).json() + "\n"
            : render(JsonRecord.parse(Status.class, response)));
    return 0;
  }

  private static String render(Status status) {
    List<List<String>> links = new ArrayList<>();
    links.add(List.of("LINK TO", "STATE", "CLOCK AHEAD", "DETAIL"));
    for (Link link : status.links()) {
      links.add(
          List.of(
              Printable.line(link.region()),
              link.isConnected() ? "up" : "down",
              link.clockAheadMillis() + " ms",
              Printable.line(link.detail())));
    }
    List<List<String>> tables = new ArrayList<>();
    tables.add(
        List.of("TABLE", "TO", "STATE", "LAG", "BACKLOG", "SENT", "CONFLICTS", "RESYNCS", ""));
    for (Table table : status.tables()) {
      for (Replica replica : table.replicas()) {
        tables.add(
            List.of(
                Printable.line(table.tableName()),
                Printable.line(replica.region()),
                Printable.line(replica.state()),
                replica.lagMillis() + " ms",
                Long.toString(replica.backlogChanges()),
                Long.toString(replica.sentItems()),
                Long.toString(replica.conflicts()),
                Long.toString(replica.resyncs()),
                replica.error() == null ? "" : Printable.line(replica.error())));
      }
    }
    return "Region "
        + Printable.line(status.region())
        + "\n\n"
        + Columns.of(links, Set.of(2))
        + "\n"
        + (tables.size() == 1 ? "No global tables.\n" : Columns.of(tables, Set.of(3, 4, 5, 6, 7)));
  }
}
