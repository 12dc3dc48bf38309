package dev.partita.global.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.partita.engine.metadata.Member;
import dev.partita.global.MemoryReplica;
import dev.partita.global.replication.ReplicationProgress;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The metadata leader changes while it waits for a joining member's response. */
class ReconcilerTest {
  private static final byte[] REFUSAL = Message.Response.refusal("injected").encode();

  private MemoryReplica replica;
  private Reconciler reconciler;
  private MemoryReplica.Request first;

  @BeforeEach
  void start() throws Exception {
    replica = new MemoryReplica(Member.Status.CREATING);
    ControlHost host = replica.controlHost();
    LocalReplicas local = new LocalReplicas(host, new NoProgress());
    reconciler =
        new Reconciler(
            host, local, new Coordination(host, local), new NoProgress(), replica.node.scheduler);
    reconciler.start();
    replica.await(() -> !replica.requests.isEmpty());
    first = replica.requests.getFirst();
  }

  @AfterEach
  void stop() {
    reconciler.close();
    replica.close();
  }

  @Test
  void aFollowerSendsNothingAndTheNextLeadershipContinues() throws Exception {
    replica.node.metadataLog.follow(null);

    replica.await(() -> !first.sender().isAlive());
    replica.node.scheduler.advance(Duration.ofSeconds(10));
    assertEquals(1, replica.requests.size());

    replica.otherRegion = request -> request.response().complete(REFUSAL);
    replica.node.metadataLog.lead();

    replica.await(() -> replica.table().replication() == null);
  }

  @Test
  void aResponseToAnEarlierLeadershipChangesNothing() throws Exception {
    replica.node.metadataLog.follow(null);
    replica.node.metadataLog.lead();
    replica.await(() -> replica.requests.size() > 1);

    first.response().complete(REFUSAL);

    replica.await(() -> !first.sender().isAlive());
    assertNotNull(replica.table().replication());
  }

  static final class NoProgress implements ReplicationProgress {
    @Override
    public boolean isFilled(int tableId, int member) {
      return false;
    }

    @Override
    public boolean isDelivered(int tableId, long time) {
      return false;
    }
  }
}
