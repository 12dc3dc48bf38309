package dev.partita.replication.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.replication.ReplicationLog;
import dev.partita.replication.ReplicationLogContract;
import dev.partita.storage.KeyValueStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A group of three replicas keeps the contract of logs, whoever leads. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ThreeReplicasTest extends ReplicationLogContract {
  @TempDir Path directory;
  private TestCluster cluster;
  private TestReplica leader;

  @BeforeEach
  void open() {
    // The contract assumes one leader, which a pause of this JVM must not depose.
    cluster = new TestCluster(3, directory, TestNode.BUDGET, 3_000);
    leader = cluster.leader();
  }

  /** Whatever a test has done, all replicas hold the same in the end. */
  @AfterEach
  void close() {
    cluster.awaitEqualPositions();
    List<String> contents = TestCluster.contents(leader.store());
    for (int index = 0; index < 3; index++) {
      assertEquals(contents, TestCluster.contents(cluster.replica(index).store()));
    }
    cluster.close();
  }

  @Override
  protected ReplicationLog log() {
    return leader.log;
  }

  @Override
  protected long epoch() {
    return leader.epoch();
  }

  @Override
  protected KeyValueStore store() {
    return leader.store();
  }

  @Override
  protected void restart() {
    for (int index = 0; index < 3; index++) {
      cluster.stop(index);
    }
    for (int index = 0; index < 3; index++) {
      cluster.start(index);
    }
    leader = cluster.leader();
  }

  /** In an order in which the leader never has the only full disk, or it would hand over. */
  @Override
  protected void setFreeBytes(long bytes) {
    int leading = cluster.leaderIndex();
    boolean isFull = bytes < 1 << 20;
    if (!isFull) {
      cluster.node(leading).setFreeBytes(bytes);
      String name = cluster.members.get(leading).id();
      TestCluster.await(() -> !leader.log.fullDisks().contains(name));
    }
    cluster.node((leading + 1) % 3).setFreeBytes(bytes);
    cluster.node((leading + 2) % 3).setFreeBytes(bytes);
    TestCluster.await(() -> leader.log.isShortOfSpace() == isFull);
    cluster.node(leading).setFreeBytes(bytes);
  }
}
