package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import dev.partita.server.admin.response.GroupState;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita cluster add-group}. */
@Command(
    name = "add-group",
    description = "Adds an empty replication group, and waits until it accepts partitions.")
final class AddGroupCommand extends GrowthSubcommand {
  @Option(
      names = "--leader",
      paramLabel = "NODE",
      description = "The node that should lead it. Default: the cluster chooses.")
  private @Nullable String leader;

  @Override
  void run(AdminClient client) throws IOException {
    Map<String, String> request = leader == null ? Map.of() : Map.of("Leader", leader);
    long group = client.post("cluster/add-group", request, GroupState.Changed.class).group();
    out().println("group " + group + " is ready");
  }
}
