package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita cluster rebuild}. */
@Command(
    name = "rebuild",
    description = "Rebuilds a diverged replica from another one. Its files stay in the quarantine.")
final class RebuildCommand extends GrowthSubcommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "The name of the replica's node.")
  private String node = "";

  @Parameters(index = "1", paramLabel = "GROUP", description = "The number of its group.")
  private int group;

  @Option(
      names = "--from",
      paramLabel = "NODE",
      description = "The node whose data it takes. Required for a disputed replica.")
  private @Nullable String source;

  @Override
  void run(AdminClient client) throws IOException {
    Map<String, Object> request = new HashMap<>(Map.of("Node", node, "Group", group));
    if (source != null) {
      request.put("From", source);
    }
    client.post("cluster/rebuild", request);
    out()
        .printf(
            "%s rebuilds its replica of group %d once the other replicas have a leader;"
                + " partita cluster status shows when it is done%n",
            node, group);
  }
}
