package dev.partita.testing.schedule;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The pause points of this process. Static, because instrumented code calls it. */
public final class PausePoints {
  static final List<Pause> ACTIVE = new CopyOnWriteArrayList<>();

  private static final List<Slot> SLOTS = new CopyOnWriteArrayList<>();
  private static final Set<Thread> EXEMPT = ConcurrentHashMap.newKeySet();

  private static final class Slot {
    final PausePoint point;
    volatile boolean wasReached;

    Slot(PausePoint point) {
      this.point = point;
    }
  }

  private PausePoints() {}

  static synchronized int register(PausePoint point) {
    SLOTS.add(new Slot(point));
    return SLOTS.size() - 1;
  }

  /** Called by instrumented code. */
  public static void reach(int id) {
    Slot slot = SLOTS.get(id);
    if (!slot.wasReached) {
      slot.wasReached = true;
    }
    if (!ACTIVE.isEmpty() && !EXEMPT.contains(Thread.currentThread())) {
      ACTIVE.forEach(pause -> pause.arrive(slot.point));
    }
  }

  /** Lets the calling thread pass all pauses, because it controls or observes them. */
  public static void exemptCurrentThread() {
    EXEMPT.add(Thread.currentThread());
  }

  /** The points that some thread has reached, in a stable order. */
  public static List<PausePoint> reached() {
    return SLOTS.stream()
        .filter(slot -> slot.wasReached)
        .map(slot -> slot.point)
        .sorted(Comparator.comparing(PausePoint::toString))
        .toList();
  }

  /**
   * Draws one of {@code points}. Monitor boundaries get most of the draws, because monitors delimit
   * the steps of the protocol. Half of the draws choose a class first, so that a class with few
   * points is not neglected.
   */
  public static PausePoint draw(List<PausePoint> points, RandomGenerator random) {
    List<PausePoint> monitors = points.stream().filter(PausePoint::isMonitorBoundary).toList();
    List<PausePoint> pool = random.nextInt(3) == 0 || monitors.isEmpty() ? points : monitors;
    if (random.nextBoolean()) {
      Map<String, List<PausePoint>> byClass =
          pool.stream()
              .collect(Collectors.groupingBy(PausePoint::owner, TreeMap::new, Collectors.toList()));
      pool = List.copyOf(byClass.values()).get(random.nextInt(byClass.size()));
    }
    return pool.get(random.nextInt(pool.size()));
  }
}
