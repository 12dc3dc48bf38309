package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.json.JsonRecord;
import dev.partita.server.admin.response.TablePartitions;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
    out().print(json ? response : text(JsonRecord.parse(TablePartitions.class, response)));
    out().flush();
  }

  private static String text(TablePartitions response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("partition", "group", "items", "size", "first hash", "index"));
    for (TablePartitions.Partition partition : response.partitions()) {
      rows.add(
          List.of(
              String.valueOf(partition.partition()),
              String.valueOf(partition.group()),
              partition.items() == null
                  ? "unknown"
                  : String.format(Locale.ROOT, "%,d", partition.items()),
              partition.itemBytes() == null ? "unknown" : MoveText.size(partition.itemBytes()),
              Printable.line(partition.firstHash()),
              Printable.line(Objects.toString(partition.indexName(), ""))));
    }
    return Columns.of(rows, Set.of(0, 1, 2, 3));
  }
}
