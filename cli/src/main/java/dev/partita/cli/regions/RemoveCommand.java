package dev.partita.cli.regions;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.RegionResponses.Removal;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita regions remove}. */
@Command(
    name = "remove",
    description = {
      "Removes a lost region from global tables. Run it at a surviving region.",
      "Writes that the lost region had not replicated are lost."
    })
final class RemoveCommand extends RegionsSubcommand {
  @Parameters(paramLabel = "LOST_REGION")
  String lost = "";

  @Option(names = "--table", paramLabel = "NAME", description = "Only this table. Default: all.")
  @Nullable String table;

  @Option(names = "--force", description = "Also if the link to the region is up.")
  boolean isForced;

  RemoveCommand(Map<String, String> environment) {
    super(environment);
  }

  @Override
  int run(AdminClient client, PrintWriter out) throws IOException {
    announce("changes", client);
    Map<String, Object> request = new HashMap<>(Map.of("Region", lost, "Force", isForced));
    if (table != null) {
      request.put("TableName", table);
    }
    List<String> tables = client.post("regions/remove", request, Removal.class).tables();
    if (tables.isEmpty()) {
      throw new IOException(
          Printable.line(
              (table == null ? "no table has a" : table + " has no") + " replica in " + lost));
    }
    tables.forEach(name -> out.println(Printable.line("Removed " + lost + " from " + name)));
    return 0;
  }
}
