package dev.partita.global.link;

import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.base.Transport;
import dev.partita.engine.testcontrol.LinkFaults;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Links the regions of one process. It carries the same bytes as a network link. */
public final class LocalNetwork implements AutoCloseable {
  private final List<String> regions;
  private final Scheduler scheduler;
  private final Map<Address, Transport.Receiver> receivers = new ConcurrentHashMap<>();
  private volatile boolean isOpen;

  private record Address(NodeId region, int kind) {}

  /**
   * Creates a network that delivers nothing before {@link #start}.
   *
   * @param scheduler runs receivers and callbacks
   */
  public LocalNetwork(List<String> regions, Scheduler scheduler) {
    this.regions = List.copyOf(regions);
    this.scheduler = scheduler;
  }

  /**
   * The links of one of the regions.
   *
   * @param faults null without test controls
   */
  public RegionLinks links(String region, @Nullable LinkFaults faults) {
    return new TransportLinks(
        region,
        regions.stream().filter(other -> !other.equals(region)).toList(),
        new Endpoint(new NodeId(region)),
        _ -> new LinkState(isOpen, 0, "in this process"),
        faults,
        /* relay= */ null);
  }

  /** Begins to deliver, once all regions have registered their receivers. */
  public void start() {
    isOpen = true;
  }

  @Override
  public void close() {
    isOpen = false;
  }

  /** Leaves limits and deadlines to {@link TransportLinks}. */
  private final class Endpoint implements Transport {
    private final NodeId region;

    Endpoint(NodeId region) {
      this.region = region;
    }

    @Override
    public void send(NodeId to, Request request, ReplyCallback callback) {
      Receiver receiver = receivers.get(new Address(to, request.kind()));
      if (!isOpen || receiver == null) {
        callback.replied(new Reply.NotReached(isOpen ? Reason.NO_RECEIVER : Reason.NO_CONNECTION));
        return;
      }
      Responder responder =
          body -> scheduler.execute(() -> callback.replied(new Reply.Answer(body)));
      scheduler.execute(() -> receiver.received(region, request, responder));
    }

    @Override
    public void receive(int kind, Receiver receiver) {
      if (receivers.putIfAbsent(new Address(region, kind), receiver) != null) {
        throw new IllegalStateException("Requests of kind " + kind + " have a receiver");
      }
    }
  }
}
