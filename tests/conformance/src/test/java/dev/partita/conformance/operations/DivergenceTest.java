package dev.partita.conformance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.replication.LogPosition;
import dev.partita.replication.PositionRecord;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.Durability;
import dev.partita.storage.StoreReader;
import dev.partita.storage.WritableStore;
import dev.partita.storage.WriteSet;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import dev.partita.testing.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas whose files are intact but whose data differs, as operators see them. */
@Tag("slow")
class DivergenceTest {
  private static final int NOT_ALL_COMPARED = 3;
  private static final int DEGRADED = 3;

  @TempDir Path directory;
  private Deployment cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new Deployment(directory, "replication-groups: 1");
    cluster.configure("abc", "abc");
    cluster.start("abc");
    cluster.createTable("a");
    cluster.write("a", 20, 100);
    cluster.awaitHealthy();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void divergedReplicasAreFoundAndRebuilt() throws Exception {
    // Also makes sure that c has applied every item.
    assertEquals(0, verifyAll().exitCode());

    cluster.stop("c");
    String partial = cluster.command("a", NOT_ALL_COMPARED, "verify");
    assertTrue(partial.contains("node c was not compared"), partial);
    change("c", DivergenceTest::deleteAnItem);
    cluster.start("c");
    CommandRun found = verifyAll();
    // On a slow machine, the scheduled comparison may have come first.
    assertTrue(
        (found.exitCode() == 1 && found.output().contains("group 1: DIFFERS on c"))
            || cluster.node("c").output().toString().contains("differs from the majority"),
        found.output());
    // An earlier write could still reach the files that are preserved.
    cluster.awaitText("c", "metrics", "partita_group_repairs_total{group=\"1\"} 1");
    cluster.write("a", 20, 100);
    assertEquals(0, verifyAll().exitCode());
    cluster.assertAllItemsAtOnce("c");
    assertTrue(Files.exists(cluster.data("c").resolve("quarantine/1/preserved-1/REASON")));

    aHaltedReplicaWaitsForTheOperator();

    cluster.stop("c");
    String report = salvage("c", "preserved-1");
    assertTrue(report.contains("\"Items\" : 19"), report);
    assertFalse(report.contains("changes are missing"), report);

    aDisputeWaitsForTheMissingVoter();

    cluster.stop("b");
    report = salvage("b", "preserved-2");
    assertTrue(report.contains("\"Items\" : 40"), report);
    assertTrue(report.contains("has no log of group 1"), report);

    cluster.start("b");
    for (String node : List.of("a", "b", "c")) {
      cluster.awaitText("a", "cluster", "node " + node + " has preserved files");
      awaitOnlyPreservedFiles();
      Files.move(cluster.data(node).resolve("quarantine"), directory.resolve("checked-" + node));
    }
    cluster.awaitHealthy();
  }

  /** Salvages a preserved set by the steps of the runbook, and returns the report. */
  private String salvage(String node, String set) throws Exception {
    Path copy = directory.resolve("copy-" + node);
    Directories.copy(cluster.data(node), copy);
    Path log;
    try (var logs = Files.newDirectoryStream(copy.resolve("logs"), "*-000000000001")) {
      log = logs.iterator().next();
    }
    Directories.delete(copy.resolve("groups/1"));
    Directories.delete(log);
    Path preserved = copy.resolve("quarantine/1").resolve(set);
    Files.move(preserved.resolve("store"), copy.resolve("groups/1"));
    if (Files.exists(preserved.resolve("log"))) {
      Files.move(preserved.resolve("log"), log);
    }
    CommandRun run =
        CommandRun.of("admin", "salvage", "--data", "" + copy, "--to", copy + "-saved");
    assertEquals(1, run.exitCode(), run.output());
    assertTrue(run.output().contains("left out: the stream of table things"), run.output());
    return run.output();
  }

  private void aDisputeWaitsForTheMissingVoter() throws Exception {
    cluster.stop("b");
    change("b", DivergenceTest::deleteAnItem);
    cluster.start("b");
    CommandRun found = verifyAll();
    assertTrue(found.output().contains("DIFFERS without a majority"), found.output());
    // This would let the wrong replica outvote c.
    String refusal = cluster.command("a", 1, "rebuild a 1 --from b");
    assertTrue(refusal.contains("on c is out of service"), refusal);

    cluster.start("c");
    CommandRun.of("cluster", "verify", "--endpoint", "" + cluster.node("a").address());
    cluster.awaitText("b", "metrics", "partita_group_repairs_total{group=\"1\"} 1");
    assertEquals(0, verifyAll().exitCode());
    awaitOnlyPreservedFiles();
    cluster.assertAllItemsAtOnce("b");
  }

  /** The next step begins with them only if the cluster is otherwise healthy. */
  private void awaitOnlyPreservedFiles() throws Exception {
    cluster.awaitText("a", "cluster", "\"check the preserved files");
  }

  private void aHaltedReplicaWaitsForTheOperator() throws Exception {
    assertTrue(cluster.command("a", 1, "rebuild b 1").contains("has not diverged"));
    cluster.stop("b");
    change("b", DivergenceTest::forgetABatch);
    cluster.write("a", 1, 100);
    cluster.start("b");
    cluster.awaitText("b", "metrics", "partita_group_halted{group=\"1\"} 1");
    cluster.awaitLogged("b", "this replica is halted");
    cluster.awaitText("a", "cluster", "keep the data of b");
    String status = cluster.command("a", DEGRADED, "status --check");
    assertTrue(status.contains("does not follow batch"), status);
    String verified = cluster.command("a", NOT_ALL_COMPARED, "verify");
    assertTrue(verified.contains("fenced or halted"), verified);
    cluster.assertAllItemsAtOnce("b");

    cluster.command("a", 0, "rebuild b 1");
    cluster.awaitText("b", "metrics", "partita_group_repairs_total{group=\"1\"} 1");
    assertEquals(0, verifyAll().exitCode());
  }

  /** Repeats the command until all replicas have taken part, or one differs. */
  private CommandRun verifyAll() throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (true) {
      CommandRun run =
          CommandRun.of("cluster", "verify", "--endpoint", "" + cluster.node("a").address());
      if (run.exitCode() != NOT_ALL_COMPARED) {
        return run;
      }
      assertTrue(System.nanoTime() - start < Patience.MAX.toNanos(), run.output());
    }
  }

  /** Not just the last key: from the first full minute on, the system table has items too. */
  private static void deleteAnItem(StoreReader store, WriteSet change) {
    try (Cursor items =
        store.cursor(ColumnFamily.ITEMS, new byte[0], new byte[0], Direction.BACKWARD)) {
      while (!new String(items.key(), StandardCharsets.ISO_8859_1).contains("key19")) {
        items.next();
        assertTrue(items.isValid(), "the store lacks the item");
      }
      change.delete(ColumnFamily.ITEMS, items.key());
    }
  }

  private static void forgetABatch(StoreReader store, WriteSet change) {
    LogPosition last = PositionRecord.decode(store.get(ColumnFamily.META, PositionRecord.key()));
    LogPosition earlier =
        new LogPosition(
            last.groupEpoch(), last.batchNumber() - 1, last.batchId(), last.hybridTime());
    change.put(ColumnFamily.META, PositionRecord.key(), PositionRecord.encode(earlier, 0));
  }

  /** Changes the data group's store of a stopped node, with valid checksums. */
  private void change(String node, BiConsumer<StoreReader, WriteSet> defect) throws IOException {
    Path group = cluster.data(node).resolve("groups/1");
    String generation = Files.readAllLines(group.resolve("CURRENT")).getFirst().split("=", -1)[1];
    try (SharedMemory memory = new SharedMemory(8 << 20, 16 << 20);
        WritableStore store =
            RocksDbStore.open(group.resolve(generation), Durability.LOGGED, memory, Clock.SYSTEM)) {
      WriteSet change = new WriteSet();
      defect.accept(store, change);
      store.write(change, new WriteSet());
    }
  }
}
