package dev.partita.global.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.engine.metadata.Member;
import dev.partita.global.MemoryReplica;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SubscriberTest {
  @AutoClose private MemoryReplica replica;

  private Subscriber subscriber() {
    ReplicationHost host = replica.replicationHost();
    SenderFigures figures = new SenderFigures(host, "orders", "there");
    return new Subscriber(host.feed(replica.table()), host.random(), figures, "id", 1);
  }

  @Test
  void aFormerOwnerDoesNotOverwriteTheStateOfTheNext() throws Exception {
    replica = new MemoryReplica(Member.Status.ACTIVE);
    FutureTask<SenderState> owners =
        new FutureTask<>(() -> {
          Subscriber former = subscriber();
          SenderState stale = former.subscribe();
          Subscriber next = subscriber();
          next.broke("an overflow");
          SenderState replaced = next.subscribe();
          assertThrows(IOException.class, () -> former.store(stale.withScanFrom(null)));
          return replaced;
        });
    Thread.startVirtualThread(owners);

    replica.await(owners::isDone);

    assertEquals(List.of(owners.get()), SenderState.all(replica.table()));
  }
}
