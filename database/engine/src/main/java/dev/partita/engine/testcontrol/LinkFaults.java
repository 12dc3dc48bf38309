package dev.partita.engine.testcontrol;

import dev.partita.base.Scheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Pauses, delays and cuts the links between regions, each direction separately. The regions of one
 * process share an instance. Thread-safe.
 */
public final class LinkFaults {
  /** In place of a delay: requests wait until the fault is changed or they time out. */
  public static final long PAUSED = -1;

  /** In place of a delay: requests fail at once. */
  public static final long CUT = -2;

  private final List<String> local;
  private final List<String> remote;
  private final Scheduler scheduler;
  private final SortedMap<Direction, Long> faults =
      new TreeMap<>(Comparator.comparing(Direction::from).thenComparing(Direction::to));

  /** Paused and delayed messages by ticket, so that timers do not retain expired ones. */
  private final Map<Long, Message> waiting = new LinkedHashMap<>();

  private long lastTicket;

  /** One direction of a link. */
  public record Direction(String from, String to) {}

  private record Message(
      Direction direction,
      CompletableFuture<?> exchange,
      Runnable deliver,
      Runnable reject,
      boolean isPaused) {}

  /**
   * Creates it without faults.
   *
   * @param local the regions of this process
   * @param remote the regions that it is linked to
   */
  public LinkFaults(List<String> local, List<String> remote, Scheduler scheduler) {
    this.local = List.copyOf(local);
    this.remote = List.copyOf(remote);
    this.scheduler = scheduler;
  }

  /** Why this process cannot control a direction; null if it can. */
  public @Nullable String objection(Direction direction) {
    for (String region : List.of(direction.from, direction.to)) {
      if (!local.contains(region) && !remote.contains(region)) {
        List<String> known = new ArrayList<>(local);
        known.addAll(remote);
        return "unknown region %s; --regions and --links configure %s"
            .formatted(region, String.join(", ", known));
      }
    }
    if (direction.from.equals(direction.to)) {
      return "a link connects two different regions";
    }
    return local.contains(direction.from) || local.contains(direction.to)
        ? null
        : "this server is neither %s nor %s; send the command to one of them"
            .formatted(direction.from, direction.to);
  }

  /** Whether {@code region} is served by this process. */
  public boolean isLocal(String region) {
    return local.contains(region);
  }

  /**
   * Replaces the fault of a direction.
   *
   * @param millis a delay, {@link #PAUSED}, {@link #CUT}, or 0 for none
   */
  public void set(Direction direction, long millis) {
    List<Message> released = new ArrayList<>();
    synchronized (this) {
      if (millis == 0) {
        faults.remove(direction);
      } else {
        faults.put(direction, millis);
      }
      for (Map.Entry<Long, Message> entry : List.copyOf(waiting.entrySet())) {
        Message message = entry.getValue();
        if (message.direction.equals(direction) && (message.isPaused || millis == 0)) {
          waiting.remove(entry.getKey());
          released.add(message);
        }
      }
    }
    released.forEach(message -> admit(message, /* isDue= */ false));
  }

  /** The fault of a direction, as {@link #set} takes it. */
  public synchronized long fault(Direction direction) {
    return faults.getOrDefault(direction, 0L);
  }

  /** All faults. */
  public synchronized SortedMap<Direction, Long> all() {
    return new TreeMap<>(faults);
  }

  /** Removes all faults; waiting messages continue. */
  public void reset() {
    all().keySet().forEach(direction -> set(direction, 0));
  }

  /**
   * Runs {@code deliver} or {@code reject} for a request, now or later, or neither if {@code
   * exchange} ends first.
   */
  public void passRequest(
      Direction direction, CompletableFuture<?> exchange, Runnable deliver, Runnable reject) {
    admit(new Message(direction, exchange, deliver, reject, false), /* isDue= */ false);
  }

  /**
   * Runs {@code deliver} for a response after the direction's delay. Responses are never paused or
   * cut, so that a fault in one direction leaves replication in the other intact.
   */
  public void passResponse(Direction direction, Runnable deliver) {
    long millis = fault(direction);
    if (millis > 0) {
      scheduler.schedule(deliver, millis);
    } else {
      deliver.run();
    }
  }

  private void admit(Message message, boolean isDue) {
    long millis;
    long ticket;
    boolean waits;
    synchronized (this) {
      millis = fault(message.direction);
      ticket = ++lastTicket;
      waits = millis == PAUSED || (millis > 0 && !isDue);
      if (waits) {
        waiting.put(
            ticket,
            new Message(
                message.direction,
                message.exchange,
                message.deliver,
                message.reject,
                millis == PAUSED));
      }
    }
    if (!waits) {
      (millis == CUT ? message.reject : message.deliver).run();
      return;
    }
    var _ = message.exchange.whenComplete((_, _) -> take(ticket));
    if (millis > 0) {
      scheduler.schedule(() -> due(ticket), millis);
    }
  }

  private void due(long ticket) {
    Message message = take(ticket);
    if (message != null) {
      admit(message, /* isDue= */ true);
    }
  }

  private synchronized @Nullable Message take(long ticket) {
    return waiting.remove(ticket);
  }
}
