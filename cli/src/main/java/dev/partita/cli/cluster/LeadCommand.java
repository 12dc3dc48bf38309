package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code partita cluster lead}. */
@Command(
    name = "lead",
    description = "Makes a node the leader of a group. It keeps the group for up to an hour.")
final class LeadCommand extends GrowthSubcommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "The name of a voter of the group.")
  private String node = "";

  @Parameters(
      index = "1",
      paramLabel = "GROUP",
      description = "The number of the group; 0 for the metadata group.")
  private int group;

  @Override
  void run(AdminClient client) throws IOException {
    client.post("cluster/lead", Map.of("Node", node, "Group", group));
    out().printf("%s leads group %d%n", node, group);
  }
}
