package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita cluster partitions}. */
@Command(
    name = "partitions",
    description = "Lists the partitions of a table and its global indexes, with group and size.")
final class PartitionsCommand extends GrowthSubcommand {
  @Parameters(paramLabel = "TABLE")
  private String table = "";

  @Option(names = "--json", description = "For programs.")
  private boolean json;

  static String path(String table) {
    return "cluster/partitions?TableName=" + URLEncoder.encode(table, StandardCharsets.UTF_8);
  }

  @Override
  void run(AdminClient client) throws IOException {
    String response = client.get(path(table));
    out().print(json ? response : text(ClusterStatus.parse(response)));
    out().flush();
  }

  private static String text(Map<String, Object> response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("partition", "group", "items", "size", "first hash", "index"));
    for (Map<?, ?> partition : ClusterStatus.objects(response.get("Partitions"))) {
      rows.add(
          List.of(
              String.valueOf(ClusterStatus.number(partition.get("Partition"))),
              String.valueOf(ClusterStatus.number(partition.get("Group"))),
              partition.get("Items") instanceof Long items
                  ? String.format(Locale.ROOT, "%,d", items)
                  : "unknown",
              partition.get("ItemBytes") instanceof Long bytes ? MoveText.size(bytes) : "unknown",
              Printable.line(String.valueOf(partition.get("FirstHash"))),
              Printable.line(Objects.toString(partition.get("IndexName"), ""))));
    }
    return Columns.of(rows, Set.of(0, 1, 2, 3));
  }
}
