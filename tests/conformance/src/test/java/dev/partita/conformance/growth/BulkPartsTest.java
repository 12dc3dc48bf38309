package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.growth.BulkJobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six nodes share backups, restores, exports, imports and backfills, which survive kills. */
@Tag("slow")
@Tag("long")
class BulkPartsTest {
  private static final int NODES = 6;
  private static final int PARTITIONS = 2 * NODES;

  @TempDir private Path directory;
  @AutoClose private HeldStore store;
  @AutoClose private ServerCluster cluster;
  @AutoClose private Operator operator;
  private BulkJobs jobs;

  @BeforeEach
  void start() throws Exception {
    store = new HeldStore();
    // The leaders then reach their places within seconds.
    Host host = Host.STEADY.with(store.environment()).with(QuickBalancer.SETTINGS);
    cluster = ServerCluster.start(Collections.nCopies(NODES, host), directory, "--test-controls");
    operator = new Operator(cluster);
    awaitLeaders();
    operator.command(0, "cluster balance --pause");
    jobs = new BulkJobs(operator::call, PARTITIONS);
    jobs.fill(3_000, 6_000);
  }

  private void awaitLeaders() {
    operator.awaitHealthy();
    Operator.await(
        () -> "each node leads a data group: " + operator.groups(),
        () ->
            operator.groups().values().stream()
                    .filter(group -> group.id() > 0 && group.isLed())
                    .map(Operator.Group::leader)
                    .distinct()
                    .count()
                == NODES);
  }

  @AfterEach
  void writeLogs() throws IOException {
    if (operator != null) {
      operator.writeLogs("BulkPartsTest");
    }
  }

  @Test
  void theNodesShareEachJobAndTheirLossChangesNoResult() {
    Job backup = jobs.backUp();
    jobs.assertItems(jobs.restore(backup, "restored"));
    assertEven("bytes read for the backup", logged("Scanned a part of archive " + backup.id()));
    assertEven("items loaded by the restore", logged("Restored a part of table restored"));
    assertEven("bytes stored by the restore", stored("restored"));
    Job export = jobs.export();
    jobs.assertItems(jobs.importFrom(export, "imported"));
    assertEven("items exported", logged("Exported a part of table source"));
    assertEven("records read by the import", logged("Imported a part of table imported"));
    assertEven("bytes stored by the import", stored("imported"));
    jobs.assertItems(jobs.backfill("restored"));
    assertEven("bytes read for the backfill", logged("Backfilled a partition"));
    jobs.delete("restored");
    killWorkersAndCoordinators(backup, export);
  }

  private void killWorkersAndCoordinators(Job oldBackup, Job oldExport) {
    holdJobsHalfway(oldBackup);
    Job restore = jobs.restore(oldBackup, "restored-again");
    Job load = jobs.importFrom(oldExport, "imported-again");
    Job backup = jobs.backUp();
    Job export = jobs.export();
    Job backfill = jobs.backfill("imported");
    for (String id : List.of(oldBackup.id(), oldExport.id(), backup.id(), export.id())) {
      store.awaitHeld(id);
    }
    Runnable assertUnfinished =
        () ->
            List.of(restore, load, backup, export, backfill)
                .forEach(job -> assertFalse(jobs.isComplete(job), job::toString));

    List<Integer> coordinators = List.of(operator.leader(0), owner());
    kill(IntStream.range(0, NODES).filter(n -> !coordinators.contains(n)).min().orElseThrow());
    assertUnfinished.run();
    kill(owner());
    assertUnfinished.run();
    kill(operator.leader(0));
    assertUnfinished.run();
    Operator.Partition moved = operator.partitions("source").getFirst();
    operator.post("cluster/move", Operator.move(moved, moved.group() % NODES + 1));
    operator.awaitNoMoves();

    store.release();
    delayIndexes("off");
    List.of(restore, load, backfill).forEach(jobs::assertItems);
    List.of("restored-again", "imported-again", "imported").forEach(jobs::delete);
    jobs.assertItems(jobs.restore(backup, "from-backup"));
    jobs.assertItems(jobs.importFrom(export, "from-export"));
  }

  /** Lets some parts of each job finish. A part of a restore needs about five requests. */
  private void holdJobsHalfway(Job restored) {
    delayIndexes("hold");
    Map<String, Integer> counts = new ConcurrentHashMap<>();
    store.hold(request -> {
      boolean isLake = request.contains("/lake/");
      String job = request.replaceFirst(isLake ? "/[^/]*$" : "/[^/]*/[^/]*$", "");
      int count = counts.merge(job, 1, Integer::sum);
      return (isLake || request.startsWith("PUT"))
          ? count > 2
          : request.contains(restored.id()) && count > 3 * PARTITIONS;
    });
  }

  private void delayIndexes(String delay) {
    operator.post(
        "test-controls/delay-indexes", "{'TableName':'imported','Delay':'" + delay + "'}");
  }

  /** The coordinator of the source's backups and exports. */
  private int owner() {
    return Patience.awaitValue(
        () -> "a node reports the source's recovery",
        () ->
            IntStream.range(0, NODES)
                .boxed()
                .filter(node ->
                    operator
                        .getOnce(node, "metrics")
                        .body()
                        .lines()
                        .anyMatch(line -> line.matches("partita_recovery_lag_seconds.*source.*")))
                .findAny());
  }

  private void kill(int node) {
    cluster.kill(node);
    cluster.relaunch(node);
    cluster.nodes().get(node).awaitReady();
    operator.awaitHealthy();
  }

  /** By node, the sum over the log lines of its finished parts. */
  private Supplier<long[]> logged(String start) {
    Pattern line = Pattern.compile(Pattern.quote(start) + " with (\\d+)");
    return () ->
        cluster.nodes().stream()
            .mapToLong(node ->
                line.matcher(String.join("\n", node.output()))
                    .results()
                    .mapToLong(each -> Long.parseLong(each.group(1)))
                    .sum())
            .toArray();
  }

  /** By node, the bytes of a table in its replicas. */
  private Supplier<long[]> stored(String table) {
    return () -> {
      long[] bytes = new long[NODES];
      Map<Integer, Operator.Group> groups = operator.groups();
      for (Operator.Partition partition : operator.partitions(table)) {
        groups.get(partition.group()).replicas().forEach(node -> bytes[node] += partition.bytes());
      }
      return bytes;
    };
  }

  /** Waits, because log lines and sizes arrive late. */
  private static void assertEven(String what, Supplier<long[]> byNode) {
    Operator.await(
        () -> "all nodes share the " + what + ": " + Arrays.toString(byNode.get()),
        () -> LongStream.of(byNode.get()).allMatch(each -> each > 0) && share(byNode.get()) <= 1.5);
    long[] counts = byNode.get();
    System.out.printf(
        Locale.ROOT, "%s: %.2f times the mean, %s%n", what, share(counts), Arrays.toString(counts));
  }

  private static double share(long[] counts) {
    return LongStream.of(counts).max().orElseThrow()
        / LongStream.of(counts).average().orElseThrow();
  }
}
