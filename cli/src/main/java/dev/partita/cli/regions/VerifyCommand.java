package dev.partita.cli.regions;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import dev.partita.server.admin.response.RegionResponses.Difference;
import dev.partita.server.admin.response.RegionResponses.VerifiedRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code partita regions verify}. */
@Command(
    name = "verify",
    description = "Compares every item of a global table in all its regions. Writes may continue.",
    footer = {
      "",
      "Exit code: 0 if the replicas are identical, 1 if the command failed, 2 for wrong options,"
          + " 3 if they differ only by writes that are on their way, 4 if they have diverged."
    })
final class VerifyCommand extends RegionsSubcommand {
  private static final int LAGGING = 3;
  private static final int DIVERGED = 4;
  private static final int EXAMPLES_MAX = 20;

  @Parameters(paramLabel = "TABLE")
  String table = "";

  VerifyCommand(Map<String, String> environment) {
    super(environment);
  }

  @Override
  int run(AdminClient client, PrintWriter out) throws IOException {
    announce("reads", client);
    Map<String, Object> request = new HashMap<>(Map.of("TableName", table));
    long items = 0;
    long tombstones = 0;
    long lagging = 0;
    long diverged = 0;
    int shown = 0;
    VerifiedRange slice;
    do {
      slice = client.post("regions/verify", request, VerifiedRange.class);
      items += slice.items();
      tombstones += slice.tombstones();
      lagging += slice.lagging();
      diverged += slice.diverged();
      for (Difference example : slice.examples()) {
        if (shown++ < EXAMPLES_MAX) {
          print(out, example);
        }
      }
      request.put("From", slice.next());
    } while (slice.next() != null);
    String regions = String.join(", ", slice.regions());
    String verdict = diverged > 0 ? "DIVERGED" : lagging > 0 ? "lagging" : "identical";
    out.println(
        Printable.line(
            "%s: %s in %s (items: %s, lagging: %s, diverged: %s, tombstones: %s)"
                .formatted(table, verdict, regions, items, lagging, diverged, tombstones)));
    return diverged > 0 ? DIVERGED : lagging > 0 ? LAGGING : 0;
  }

  private static void print(PrintWriter out, Difference example) {
    out.println(Printable.line(new JsonTree(example.key()).json()));
    example
        .replicas()
        .forEach((name, state) -> out.println("  " + Printable.line(name + ": " + state)));
    out.flush();
  }
}
