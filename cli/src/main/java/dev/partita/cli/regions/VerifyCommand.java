package dev.partita.cli.regions;

import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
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
  int run(PrintWriter out) throws IOException {
    Map<String, Object> request = new HashMap<>(Map.of("TableName", table));
    long items = 0;
    long tombstones = 0;
    long lagging = 0;
    long diverged = 0;
    int shown = 0;
    JsonTree slice;
    do {
      slice = post("regions/verify", request);
      items += number(slice, "Items");
      tombstones += number(slice, "Tombstones");
      lagging += number(slice, "Lagging");
      diverged += number(slice, "Diverged");
      for (JsonTree example : slice.get("Examples").elements()) {
        if (shown++ < EXAMPLES_MAX) {
          print(out, example);
        }
      }
      request.put("From", slice.get("Next").text());
    } while (slice.get("Next").isThere());
    String regions =
        slice.get("Regions").elements().stream()
            .map(JsonTree::text)
            .collect(Collectors.joining(", "));
    String verdict = diverged > 0 ? "DIVERGED" : lagging > 0 ? "lagging" : "identical";
    out.println(
        Printable.line(
            "%s: %s in %s (items: %s, lagging: %s, diverged: %s, tombstones: %s)"
                .formatted(table, verdict, regions, items, lagging, diverged, tombstones)));
    return diverged > 0 ? DIVERGED : lagging > 0 ? LAGGING : 0;
  }

  private static void print(PrintWriter out, JsonTree example) {
    out.println(Printable.line(example.get("Key").json()));
    example
        .get("Replicas")
        .members()
        .forEach((name, state) -> out.println("  " + Printable.line(name + ": " + state.text())));
    out.flush();
  }
}
