package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code partita cluster rebuild}. */
@Command(
    name = "rebuild",
    description =
        "Rebuilds a diverged replica from its group's leader. Its files stay in the quarantine.")
final class RebuildCommand extends GrowthSubcommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "The name of the replica's node.")
  private String node = "";

  @Parameters(index = "1", paramLabel = "GROUP", description = "The number of its group.")
  private int group;

  @Override
  void run(AdminClient client) throws IOException {
    client.post("cluster/rebuild", Map.of("Node", node, "Group", group));
    out()
        .printf(
            "%s rebuilds its replica of group %d once the other replicas have a leader;"
                + " partita cluster status shows when it is done%n",
            node, group);
  }
}
