package dev.partita.engine.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.MemoryNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A split is requested once, whatever becomes of the request. */
class SplitRequestsTest {
  private final MemoryNode node = new MemoryNode(1);
  private final List<String> splits = new ArrayList<>();
  private final List<Transport.Request> sent = new ArrayList<>();
  private Transport.Receiver receiver;
  private Transport.Reply reply;

  private final SplitRequests requests =
      new SplitRequests(
          node.catalog(),
          new Transport() {
            @Override
            public void send(NodeId to, Request request, ReplyCallback callback) {
              sent.add(request);
              callback.replied(reply);
            }

            @Override
            public void receive(int kind, Receiver registered) {
              receiver = registered;
            }
          },
          (id, partition, cut) -> splits.add(id + "/" + partition.value() + "/" + cut[0]));

  private void split() {
    requests.split(1, new PartitionId(2), new byte[] {3});
  }

  @Test
  void onlyTheLeaderSplits() {
    split();
    node.metadataLog.follow(null);
    split();
    assertEquals(List.of("1/2/3"), splits);
    assertEquals(List.of(), sent);
  }

  @Test
  void aFollowerSendsOneRequest() {
    node.metadataLog.follow("other");
    for (Transport.Reply next :
        List.of(
            new Transport.Reply.Answer(new byte[0]),
            new Transport.Reply.NotReached(Transport.Reason.BUSY),
            new Transport.Reply.Lost(Transport.Reason.TIMEOUT))) {
      reply = next;
      sent.clear();
      split();
      assertEquals(1, sent.size());
    }
    assertEquals(List.of(), splits);
    receiver.received(new NodeId("other"), sent.getFirst(), _ -> {});
    assertEquals(List.of("1/2/3"), splits);
  }
}
