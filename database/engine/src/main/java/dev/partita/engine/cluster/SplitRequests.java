package dev.partita.engine.cluster;

import dev.partita.base.Transport;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.leadercall.CallResult;
import dev.partita.engine.leadercall.LeaderCall;
import dev.partita.engine.leadercall.LeaderRequest;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metering.PartitionSplitter;

/**
 * Passes requests to split a partition to the node that changes tables. What is lost on the way is
 * asked for again while there is a reason.
 */
public final class SplitRequests implements PartitionSplitter {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final LeaderCall leader;
  private final PartitionSplitter here;

  /**
   * Requests of this node, and of the others.
   *
   * @param here splits while this node changes tables
   */
  public SplitRequests(TableCatalog catalog, Transport transport, PartitionSplitter here) {
    this.leader = new LeaderCall(catalog, transport);
    this.here = here;
    transport.receive(
        PeerMessage.SPLIT.kind(),
        (_, request, responder) -> {
          MessageReader.read(request.body(), this::take);
          responder.answer(new byte[0]);
        });
  }

  private boolean take(MessageReader in) {
    here.split(in.count(), new PartitionId(in.number()), in.bytes());
    return true;
  }

  @Override
  public void split(int id, PartitionId partition, byte[] cut) {
    CallResult<Boolean> accepted = new CallResult.Answered<>(true);
    leader.once(
        new LeaderRequest<Boolean>(
            end -> {
              here.split(id, partition, cut);
              end.accept(accepted);
            },
            () -> {
              byte[] message =
                  new MessageWriter().number(id).number(partition.value()).bytes(cut).toMessage();
              return new Transport.Request(PeerMessage.SPLIT.kind(), message, 0, TIMEOUT_MILLIS);
            },
            _ -> accepted),
        _ -> {});
  }
}
