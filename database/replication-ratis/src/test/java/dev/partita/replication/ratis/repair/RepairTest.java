package dev.partita.replication.ratis.repair;

import static dev.partita.replication.ratis.Internals.memberOf;
import static dev.partita.replication.ratis.Internals.statusOf;
import static dev.partita.replication.ratis.Internals.supervisorOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.replication.ratis.TestCluster;
import dev.partita.replication.ratis.TestNode;
import dev.partita.replication.ratis.TestReplica;
import dev.partita.replication.ratis.config.LogBudget;
import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.replication.ratis.node.RaftFiles;
import dev.partita.storage.StorageException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.ratis.server.impl.ReplicationProgress;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault ends with equal replicas, and with a group that tolerates the next failure. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RepairTest {
  private static final LogBudget SMALL =
      new LogBudget(1, 5 << 20, 1 << 20, Duration.ofHours(1), 4 << 20);

  @TempDir Path directory;
  private TestCluster cluster;
  private final Random random = new Random(20);
  private int written;

  @BeforeEach
  void open() {
    cluster = new TestCluster(3, directory.resolve("nodes"), SMALL, TestNode.ELECTION_MILLIS);
    write(20, 100);
    cluster.awaitEqualPositions();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void write(int count, int bytes) {
    byte[] value = new byte[bytes / 2];
    for (int entry = 0; entry < count; entry++) {
      random.nextBytes(value);
      cluster.put("key" + written++, HexFormat.of().formatHex(value));
    }
  }

  private int follower() {
    return (cluster.leaderIndex() + 1) % 3;
  }

  /** The node may be running, and deleting files. */
  private Path largest(int node, String pattern) {
    Path root = cluster.directory(node);
    return files(root.toFile())
        .filter(file -> root.relativize(file.toPath()).toString().matches(pattern))
        .max(Comparator.comparingLong(File::length))
        .orElseThrow()
        .toPath();
  }

  private static Stream<File> files(File file) {
    File[] children = file.listFiles();
    return children == null ? Stream.of(file) : Stream.of(children).flatMap(RepairTest::files);
  }

  private static void flip(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[Math.min(100, bytes.length / 2)] ^= 4;
    Files.write(file, bytes, StandardOpenOption.WRITE);
  }

  private static void copy(Path from, Path to) throws IOException {
    RaftFiles.delete(to);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  private void awaitRepaired(int node) {
    TestCluster.await(() -> cluster.replica(node).log.health().repairs() > 0);
    assertTrue(Files.isDirectory(cluster.directory(node).resolve("quarantine/3")));
    awaitEqual(node);
  }

  private void awaitEqual(int node) {
    write(1, 100);
    cluster.awaitEqualPositions();
    List<String> contents = TestCluster.contents(cluster.replica(node).store());
    assertEquals(written, contents.stream().filter(row -> row.startsWith("ITEMS")).count());
    assertEquals(TestCluster.contents(cluster.leader().store()), contents);
  }

  private void assertCountsInQuorum(int node) {
    cluster.stop(cluster.leaderIndex() == node ? follower() : cluster.leaderIndex());
    awaitEqual(node);
  }

  @Test
  void everyKindOfFileIsRepaired() throws IOException {
    int node = follower();
    for (String kind :
        List.of(
            "raft/.*/log_.*",
            "raft/.*/raft-meta.conf",
            "replicas/3",
            "groups/.*sst",
            "groups/3/CURRENT",
            "groups/3/.+/CURRENT",
            "groups/.*/MANIFEST.*")) {
      cluster.stop(node);
      flip(largest(node, kind));
      cluster.start(node).log.scrub();
      TestCluster.await(() -> cluster.replica(node).log.health().votes());
      awaitEqual(node);
      assertNull(cluster.replica(node).log.scrub(), kind);
    }
    assertCountsInQuorum(node);
  }

  @Test
  void retriedInstallationsKeepTheOriginalLog() throws IOException {
    int node = follower();
    AtomicInteger installations = new AtomicInteger();
    cluster.node(node).decorator =
        store -> {
          if (isInstalling() && installations.incrementAndGet() <= 2) {
            store.close();
            throw new StorageException("an injected failure", null);
          }
          return store;
        };
    flip(largest(node, "raft/.*/log_.*"));
    cluster.replica(node).log.scrub();

    awaitRepaired(node);
    assertTrue(installations.get() > 2);
    assertTrue(Files.size(largest(node, "quarantine/.*/log_.*")) > 0);
  }

  private static boolean isInstalling() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("switchStore")));
  }

  @Test
  void aListenerThatStartsAfterARepairGetsTheNewStore() throws IOException {
    int node = follower();
    cluster.stop(node);
    flip(largest(node, "groups/3/.+/CURRENT"));

    TestReplica late =
        cluster.start(
            node,
            cluster.network.seenFrom(node),
            log -> TestCluster.await(() -> log.health().repairs() > 0));

    assertEquals(1, late.replacements());
    awaitEqual(node);
  }

  @Test
  void aTruncatedLogNeverHelpsAShorterHistoryToWin() throws IOException {
    int leader = cluster.leaderIndex();
    int damaged = (leader + 1) % 3;
    int behind = (leader + 2) % 3;
    cluster.stop(behind);
    write(50, 100);
    cluster.stop(damaged);
    cluster.stop(leader);
    // As after a kill: nothing was flushed to the store.
    RaftFiles.delete(cluster.directory(damaged).resolve("groups"));
    Path segment = largest(damaged, "raft/.*/log_.*");
    Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 1_000));
    TestReplica fenced = cluster.start(damaged);
    TestReplica stale = cluster.start(behind);
    LockSupport.parkNanos(Duration.ofSeconds(3).toNanos());
    assertEquals(0, stale.epoch() + fenced.epoch(), "no leader");
    assertNotNull(fenced.log.health().fault());
    cluster.start(leader);
    awaitRepaired(damaged);
    assertCountsInQuorum(damaged);
  }

  @Test
  void oldCopiesOfTheLogAndOfTheDirectoryAreReplaced() throws IOException {
    int node = follower();
    for (String part : List.of("raft", "")) {
      cluster.stop(node);
      copy(cluster.directory(node).resolve(part), directory.resolve("old"));
      cluster.start(node);
      write(20, 100);
      awaitEqual(node);
      cluster.stop(node);
      copy(directory.resolve("old"), cluster.directory(node).resolve(part));
      cluster.start(node);
      awaitEqual(node);
    }
    assertCountsInQuorum(node);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anOldCopyFormsNoQuorumWithAPeerThatHasSeenItNewer(int leader) throws IOException {
    cluster.stop(1);
    copy(cluster.directory(1), directory.resolve("old"));
    cluster.start(1);
    TestCluster.await(() ->
        cluster.leaderIndex() == leader
            || cluster.leader().log.handOver(cluster.members.get(leader)).join());
    write(20, 100);
    awaitSeenNewer(2, 1);
    cluster.stop(2);
    write(20, 100);
    cluster.stop(List.of(0, 1));
    copy(directory.resolve("old"), cluster.directory(1));

    TestReplica outdated = cluster.start(1);
    TestReplica witness = cluster.start(2);
    TestCluster.await(() -> statusOf(outdated.log).isFenced() || witness.epoch() > 0);
    assertEquals(0, witness.epoch(), "a leader without the last writes");
    assertTrue(outdated.log.health().fault().startsWith("its files are outdated"));

    cluster.start(0);
    awaitRepaired(1);
    assertCountsInQuorum(1);
  }

  @Test
  void aLeaderThatHasRestartedFencesAnOldCopy() throws IOException {
    cluster.stop(1);
    copy(cluster.directory(1), directory.resolve("old"));
    cluster.start(1);
    write(20, 100);
    awaitSeenNewer(0, 1);
    awaitSeenNewer(2, 1);
    cluster.stop(List.of(0, 1, 2));
    copy(directory.resolve("old"), cluster.directory(1));
    cluster.start(0);
    cluster.start(2);
    write(1, 100);

    TestReplica outdated = cluster.start(1);
    awaitEqual(1);
    assertEquals(1, outdated.replacements());
  }

  @Test
  void theCommitIndexOfALongerHistoryDoesNotOutlastItsRebuild() {
    int node = follower();
    // As if it had accepted a heartbeat before the append that revealed the conflict.
    for (LogAppender sender :
        ReplicationProgress.appenders(memberOf(cluster.leader().log).division)) {
      if (sender.getFollowerId().equals(cluster.members.get(node).raftId())) {
        sender.getLeaderState().onFollowerCommitIndex(sender.getFollower(), 1_000);
      }
    }
    supervisorOf(cluster.replica(node).log).fence(Fault.ofLog("another history"));
    TestCluster.await(() -> cluster.replica(node).log.health().repairs() > 0);

    cluster.stop(node);
    write(1, 100);
    TestReplica restarted = cluster.start(node);

    awaitEqual(node);
    assertEquals(0, restarted.replacements());
  }

  private void awaitSeenNewer(int witness, int peer) {
    cluster.awaitEqualPositions();
    long index = cluster.replica(peer).log.health().appliedIndex();
    ByteString id = cluster.members.get(peer).raftId().toByteString();
    TestCluster.await(() ->
        memberOf(cluster.replica(witness).log).division.getCommitInfos().stream()
            .anyMatch(
                info -> info.getServer().getId().equals(id) && info.getCommitIndex() >= index));
  }

  @Test
  void aDamagedLeaderStoreIsRebuiltWhileAnotherNodeIsDown() throws IOException {
    int leader = cluster.leaderIndex();
    cluster.stop((leader + 1) % 3);
    cluster.replica(leader).store().flush();
    flip(largest(leader, "groups/.*sst"));
    assertNotNull(cluster.replica(leader).log.scrub());
    awaitRepaired(leader);
  }

  @Test
  void aDamagedSnapshotIsRejectedAndItsSourceRepaired() throws IOException {
    int leader = cluster.leaderIndex();
    int node = (leader + 1) % 3;
    cluster.stop(node);
    RaftFiles.delete(cluster.directory(node).resolve("raft"));
    cluster.replica(leader).store().flush();
    flip(largest(leader, "groups/.*sst"));
    cluster.start(node);
    awaitRepaired(leader);
    awaitRepaired(node);
  }

  @Test
  void theScrubFindsDamageInARunningLeadersLog() throws IOException {
    int leader = cluster.leaderIndex();
    flip(largest(leader, "raft/.*/log_.*"));
    assertNotNull(cluster.replica(leader).log.scrub());
    awaitRepaired(leader);
    assertCountsInQuorum(leader);
  }

  @Test
  void aSnapshotTransferSurvivesTheLossOfTheLeader() {
    int node = follower();
    cluster.stop(node);
    while (memberOf(cluster.leader().log).division.getRaftLog().getStartIndex() < 30) {
      write(1, 400_000);
    }
    TestReplica back = cluster.start(node);
    TestCluster.await(() ->
        Files.exists(cluster.directory(node).resolve("incoming/3")) || back.replacements() > 0);
    assertCountsInQuorum(node);
  }

  @Test
  void theLastReplicaContinuesAloneAndRestarts() throws IOException {
    int node = follower();
    cluster.stop((node + 1) % 3);
    cluster.stop((node + 2) % 3);
    cluster.replica(node).log.continueAlone();
    awaitEqual(node);
    cluster.stop(node);
    cluster.start(node);
    awaitEqual(node);
  }

  @Test
  void anAbandonedHistoryDoesNotReturnAfterAForcedRecovery() throws IOException {
    int leader = cluster.leaderIndex();
    int survivor = (leader + 1) % 3;
    cluster.stop(survivor);
    cluster.put("abandoned", "1");
    cluster.stop((leader + 2) % 3);
    cluster.replica(leader).log.abandonLog();
    cluster.start(survivor).log.continueAlone();
    TestCluster.await(() -> cluster.replica(leader).log.health().repairs() > 0);
    cluster.change(List.of(survivor, leader), List.of());
    awaitEqual(leader);
  }
}
