package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Printable;
import dev.partita.json.JsonRecord;
import dev.partita.server.admin.response.Move;
import dev.partita.server.admin.response.MoveHistory;
import dev.partita.server.admin.response.TablePartitions;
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
    long successor = JsonRecord.parse(Move.class, response).newPartition();
    await(client, successor);
    out().printf("partition %s is now partition %s in group %s%n", partition, successor, group);
  }

  private void await(AdminClient client, long successor) throws IOException, InterruptedException {
    long reported = System.nanoTime();
    while (true) {
      MoveHistory history = poll(client, "cluster/moves", MoveHistory.class);
      Optional<MoveHistory.Ending> ended =
          history.ended().stream()
              .filter(each -> each.move().newPartition() == successor)
              .findFirst();
      Optional<Move> move =
          history.activity().movesInProgress().stream()
              .filter(each -> each.newPartition() == successor)
              .findFirst();
      // An abandoned move stays listed until its target has deleted the copy.
      if (move.isEmpty() || ended.isPresent()) {
        requireCompleted(client, ended.orElse(null), successor);
        return;
      }
      if (System.nanoTime() - reported >= REPORT_NANOS) {
        reported = System.nanoTime();
        err().println(MoveText.word(move.get().phase()) + ": " + MoveText.progress(move.get()));
        err().flush();
      }
    }
  }

  /** Only the metadata leader that ended a move knows how; after an election the map decides. */
  private void requireCompleted(
      AdminClient client, MoveHistory.@Nullable Ending ended, long successor)
      throws IOException, InterruptedException {
    if (ended == null) {
      if (poll(client, PartitionsCommand.path(table), TablePartitions.class).partitions().stream()
          .noneMatch(each -> each.partition() == successor)) {
        throw new IOException("the move has ended without completing; see the logs of the nodes");
      }
    } else if (!"COMPLETED".equals(ended.result())) {
      String reason = ended.reason();
      throw new IOException(
          "the move was "
              + MoveText.word(ended.result())
              + (reason == null ? "" : ": " + Printable.line(reason)));
    }
  }
}
