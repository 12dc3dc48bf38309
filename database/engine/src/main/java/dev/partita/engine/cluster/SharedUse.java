package dev.partita.engine.cluster;

import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.base.Transport;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.capacity.Capacities.Blocked;
import dev.partita.engine.capacity.PartitionMeter;
import dev.partita.engine.capacity.ResourceMeter;
import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.metadata.TableCatalog;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets the nodes of a cluster share the throughput of tables. Each node has tokens for all that a
 * table may use. It takes some for its own requests at once, and for those of the others when it
 * hears of them, a second later at most. So tables may exceed their throughput for a moment, which
 * is repaid afterwards. What is lost on the way is not charged.
 */
public final class SharedUse {
  private static final long PERIOD_MILLIS = 500;
  private static final int TIMEOUT_MILLIS = 2_000;

  /** Units are halves. */
  private static final double UNITS = 2;

  private final NodeId self;
  private final TableCatalog catalog;
  private final Capacities capacities;
  private final Transport transport;
  private final Scheduler scheduler;

  /** What a node has used of a table or global index. */
  private record Used(int tableId, double readUnits, double writeUnits) {}

  /** Shares what {@code capacities} charges on the node {@code self}. */
  public SharedUse(
      NodeId self,
      TableCatalog catalog,
      Capacities capacities,
      Transport transport,
      Scheduler scheduler) {
    this.self = self;
    this.catalog = catalog;
    this.capacities = capacities;
    this.transport = transport;
    this.scheduler = scheduler;
  }

  /** Begins to tell the other nodes, and to listen to them. */
  public void start() {
    transport.receive(
        PeerMessage.SHARED_USE.kind(),
        (_, request, responder) -> {
          MessageReader.read(request.body(), this::take);
          responder.answer(new byte[0]);
        });
    scheduler.schedule(this::share, PERIOD_MILLIS);
  }

  private void share() {
    List<Used> used = new ArrayList<>();
    capacities.recent().meters().stream()
        .map(PartitionMeter::tableId)
        .distinct()
        .forEach(tableId -> {
          ResourceMeter meter = capacities.resource(tableId);
          double reads = meter.drainTaken(Access.READ);
          double writes = meter.drainTaken(Access.WRITE);
          if (reads > 0 || writes > 0) {
            used.add(new Used(tableId, reads, writes));
          }
        });
    List<Blocked> blocked = capacities.blockedWrites();
    if (!used.isEmpty() || !blocked.isEmpty()) {
      byte[] message = message(used, blocked);
      for (ClusterNode node : catalog.membership().nodes().values()) {
        if (node.isMember() && !node.id().equals(self)) {
          transport.send(
              node.id(),
              new Transport.Request(PeerMessage.SHARED_USE.kind(), message, 0, TIMEOUT_MILLIS),
              _ -> {});
        }
      }
    }
    scheduler.schedule(this::share, PERIOD_MILLIS);
  }

  private static byte[] message(List<Used> used, List<Blocked> blocked) {
    MessageWriter out = new MessageWriter();
    out.list(
        used,
        of ->
            out.number(of.tableId)
                .number(Math.round(of.readUnits * UNITS))
                .number(Math.round(of.writeUnits * UNITS)));
    out.list(blocked, of -> out.number(of.tableId()).number(of.partition()).number(of.forNanos()));
    return out.toMessage();
  }

  private boolean take(MessageReader in) {
    long now = capacities.nanos();
    for (Used used :
        in.list(() -> new Used(in.count(), in.number() / UNITS, in.number() / UNITS))) {
      ResourceMeter meter = capacities.resource(used.tableId);
      meter.takeElsewhere(Access.READ, used.readUnits, now);
      meter.takeElsewhere(Access.WRITE, used.writeUnits, now);
    }
    in.list(() -> new Blocked(in.count(), in.number(), in.number()))
        .forEach(capacities::blockWrites);
    return true;
  }
}
