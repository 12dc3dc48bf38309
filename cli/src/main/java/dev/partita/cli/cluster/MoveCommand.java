package dev.partita.cli.cluster;

import static dev.partita.cli.cluster.ClusterStatus.number;
import static dev.partita.cli.cluster.ClusterStatus.objects;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Printable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita cluster move}. */
@Command(
    name = "move",
    description = {
      "Moves a partition of a table, or of one of its global indexes, to another replication group,"
          + " and waits for the result. The move continues after Ctrl-C.",
      "Exits with 1 if the move is rejected, abandoned or cancelled."
    })
final class MoveCommand extends GrowthSubcommand {
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(2);

  @Parameters(index = "0", paramLabel = "TABLE")
  private String table = "";

  @Parameters(
      index = "1",
      paramLabel = "PARTITION",
      description = "Its number, from partita cluster partitions.")
  private long partition;

  @Option(names = "--to", paramLabel = "GROUP", description = "The number of the target group.")
  private @Nullable Integer target;

  @Option(names = "--no-wait", description = "Returns as soon as the move has started.")
  private boolean noWait;

  @Option(names = "--cancel", description = "Cancels the partition's move, unless it is sealed.")
  private boolean cancels;

  @Override
  void validate() {
    if (cancels == (target != null)) {
      throw usage("give either --to GROUP or --cancel");
    }
    if (cancels && noWait) {
      throw usage("--no-wait and --cancel exclude each other");
    }
  }

  @Override
  void run(AdminClient client) throws IOException, InterruptedException {
    Integer group = target;
    if (group == null) {
      client.post("cluster/cancel-move", Map.of("TableName", table, "Partition", partition));
      out().println("the move of partition " + partition + " is cancelled");
      return;
    }
    String response =
        client.post(
            "cluster/move", Map.of("TableName", table, "Partition", partition, "Group", group));
    if (noWait) {
      out().printf("partition %s is moving to group %s%n", partition, group);
      return;
    }
    long successor = number(ClusterStatus.parse(response).get("NewPartition"));
    await(client, successor);
    out().printf("partition %s is now partition %s in group %s%n", partition, successor, group);
  }

  /** A move is identified by the new partition that it creates. */
  private static Optional<Map<?, ?>> find(@Nullable Object list, String member, long successor) {
    return objects(list).stream().filter(each -> number(each.get(member)) == successor).findFirst();
  }

  private void await(AdminClient client, long successor) throws IOException, InterruptedException {
    long reported = System.nanoTime();
    while (true) {
      Map<String, Object> moves = poll(client, "cluster/moves");
      Optional<Map<?, ?>> ended = find(moves.get("Ended"), "NewPartition", successor);
      Optional<Map<?, ?>> move = find(moves.get("Moves"), "NewPartition", successor);
      // An abandoned move stays listed until its target has deleted the copy.
      if (move.isEmpty() || ended.isPresent()) {
        requireCompleted(client, ended.orElse(null), successor);
        return;
      }
      if (System.nanoTime() - reported >= REPORT_NANOS) {
        reported = System.nanoTime();
        err()
            .println(MoveText.word(move.get().get("Phase")) + ": " + MoveText.progress(move.get()));
        err().flush();
      }
    }
  }

  /** Only the metadata leader that ended a move knows how; after an election the map decides. */
  private void requireCompleted(AdminClient client, @Nullable Map<?, ?> ended, long successor)
      throws IOException, InterruptedException {
    if (ended == null) {
      Object partitions = poll(client, PartitionsCommand.path(table)).get("Partitions");
      if (find(partitions, "Partition", successor).isEmpty()) {
        throw new IOException("the move has ended without completing; see the logs of the nodes");
      }
    } else if (!"COMPLETED".equals(ended.get("Result"))) {
      Object reason = ended.get("Reason");
      throw new IOException(
          "the move was "
              + MoveText.word(ended.get("Result"))
              + (reason == null ? "" : ": " + Printable.line(reason.toString())));
    }
  }
}
