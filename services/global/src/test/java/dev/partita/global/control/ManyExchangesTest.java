package dev.partita.global.control;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.global.MemoryReplica;
import dev.partita.global.replication.ReplicationProgress;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the reconciliation of many unchanged global tables costs. */
class ManyExchangesTest {
  private static final long STEP_MILLIS = 20;

  private MemoryReplica replica;
  private Reconciler reconciler;

  /** Returns once the other region has the version of every table. */
  private void start(int tables) throws Exception {
    replica = MemoryReplica.withTables(tables);
    replica.otherRegion = ManyExchangesTest::agree;
    ControlHost host = replica.controlHost();
    ReplicationProgress progress = new ReconcilerTest.NoProgress();
    LocalReplicas local = new LocalReplicas(host, progress);
    reconciler =
        new Reconciler(
            host, local, new Coordination(host, local), progress, replica.node.scheduler);
    reconciler.start();
    await(() -> tablesAsked() == tables);
    replica.requests.clear();
  }

  @AfterEach
  void stop() {
    reconciler.close();
    replica.close();
  }

  private static void agree(MemoryReplica.Request request) {
    Message.Response same =
        Message.Response.of(Message.Standing.PRESENT, Message.decode(request.body()).known());
    request.response().complete(same.encode());
  }

  private long tablesAsked() {
    return replica.requests.stream()
        .map(request -> Message.decode(request.body()).table())
        .distinct()
        .count();
  }

  private void await(Callable<Boolean> condition) throws Exception {
    replica.await(() -> {
      replica.node.scheduler.advance(Duration.ofMillis(STEP_MILLIS));
      return condition.call();
    });
  }

  /** The allowance is for the requests that were started before the count. */
  private void assertRate(int perSecond) throws Exception {
    replica.requests.clear();
    long began = replica.node.clock.passedMillis();
    await(() -> replica.requests.size() >= 50);
    int requests = replica.requests.size();
    long millis = replica.node.clock.passedMillis() - began;
    assertTrue(requests <= 9 + millis * perSecond / 1_000, requests + " in " + millis + " ms");
  }

  @Test
  void unchangedTablesTakeTurns() throws Exception {
    start(60);

    assertRate(5);

    await(() -> tablesAsked() == 60);
  }

  @Test
  void aChangeOfOneTableVisitsNoOther() throws Exception {
    long few = bytesOfChange(20);
    stop();
    long many = bytesOfChange(200);

    assertTrue(many < 3 * few, few + " bytes beside 20 tables, " + many + " beside 200");
  }

  /** With a silent region, no step depends on how fast other threads run. */
  private long bytesOfChange(int tables) throws Exception {
    start(tables);
    replica.otherRegion = _ -> {};
    await(() -> replica.requests.stream().filter(each -> !each.response().isDone()).count() == 8);
    long least = Long.MAX_VALUE;
    for (int attempt = 0; attempt < 20; attempt++) {
      replica.node.put(replica.table());
      least = Math.min(least, replica.bytesOfOneSecond());
    }
    return least;
  }
}
