package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import dev.partita.server.admin.response.GroupState;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita cluster retire-group}. */
@Command(
    name = "retire-group",
    description =
        "Moves all partitions out of a replication group, and deletes it once it is empty.")
final class RetireGroupCommand extends GrowthSubcommand {
  @Parameters(paramLabel = "GROUP", description = "Its number.")
  private int group;

  @Option(
      names = "--wait",
      description = "Waits until it is deleted, which takes 24 hours if it has stream records.")
  private boolean waits;

  @Option(names = "--cancel", description = "Keeps a group that is still draining.")
  private boolean cancels;

  @Override
  void validate() {
    if (waits && cancels) {
      throw usage("--wait and --cancel exclude each other");
    }
  }

  @Override
  void run(AdminClient client) throws IOException, InterruptedException {
    client.post(cancels ? "cluster/keep-group" : "cluster/retire-group", Map.of("Group", group));
    if (cancels) {
      out().println("group " + group + " accepts partitions");
      return;
    }
    out().println("group " + group + " is draining, and is deleted once it is empty");
    out().println("transaction tokens delay that by up to 11 minutes, stream records by 24 hours");
    out().flush();
    if (waits) {
      if (!awaitRetirement(client)) {
        throw new IOException("the retirement of group " + group + " was cancelled");
      }
      out().println("group " + group + " is retired");
    }
  }

  /** Returns false if the group stops draining instead. */
  private boolean awaitRetirement(AdminClient client) throws IOException, InterruptedException {
    while (true) {
      Optional<GroupState> listed =
          poll(client, "cluster/groups", GroupState.Listing.class).groups().stream()
              .filter(each -> each.group() == group)
              .findFirst();
      if (listed.isEmpty() || !"DRAINING".equals(listed.get().state())) {
        return listed.isEmpty();
      }
    }
  }
}
