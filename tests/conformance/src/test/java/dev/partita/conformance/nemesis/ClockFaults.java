package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerCluster;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Steps the clock of one node or of all, by seconds to years. */
final class ClockFaults {
  /** Only steps up to this size can last long enough to be confirmed. */
  static final int SMALL_SECONDS_MAX = 8;

  private final SteppedClocks clocks;
  private final ClockHistory history;
  private final Control control;
  private final int nodes;
  private final BooleanSupplier mayStayAhead;

  /**
   * @param mayStayAhead whether groups may be put ahead for the rest of the run, which ends all
   *     restores to a time
   */
  ClockFaults(
      ServerCluster cluster,
      SteppedClocks clocks,
      ClockHistory history,
      BooleanSupplier mayStayAhead) {
    this.clocks = clocks;
    this.history = history;
    this.control = new Control(cluster);
    this.nodes = cluster.nodes().size();
    this.mayStayAhead = mayStayAhead;
  }

  Map<String, Fault> byName() {
    Map<String, Fault> faults = new LinkedHashMap<>();
    faults.put(
        "wrong clock",
        (node, random) -> {
          Duration step = anySize(random).multipliedBy(random.nextBoolean() ? 1 : -1);
          System.out.println("the clock steps by " + step);
          clocks.set(node, step);
          return Faults.once(() -> clocks.set(node, Duration.ZERO));
        });
    faults.put("all clocks behind", (_, random) -> stepAll(anySize(random).negated()));
    faults.put(
        "all clocks ahead",
        (_, random) -> stepAll(mayStayAhead.getAsBoolean() ? anySize(random) : seconds(random)));
    return faults;
  }

  private static Duration seconds(RandomGenerator random) {
    return Duration.ofSeconds(random.nextInt(1, SMALL_SECONDS_MAX + 1));
  }

  /** Beyond the validity of the nodes' certificates. */
  static Duration years(RandomGenerator random) {
    return Duration.ofDays(random.nextInt(400, 7_000));
  }

  private static Duration anySize(RandomGenerator random) {
    return switch (random.nextInt(4)) {
      case 0 -> seconds(random);
      case 1 -> Duration.ofMinutes(random.nextInt(5, 14)); // Signatures are still accepted.
      case 2 -> Duration.ofHours(random.nextInt(1, 1_500));
      default -> years(random);
    };
  }

  /** No node may start before the cure: it would trust the wrong time, as documented. */
  Fault.Cure stepAll(Duration step) {
    System.out.println("all clocks step by " + step);
    history.begin(System.currentTimeMillis(), step);
    IntStream.range(0, nodes).forEach(node -> clocks.set(node, step));
    return () -> {
      IntStream.range(0, nodes).forEach(node -> clocks.set(node, Duration.ZERO));
      boolean isOver = IntStream.range(0, nodes).allMatch(control::trustsClock);
      if (isOver) {
        history.end(System.currentTimeMillis());
      }
      return isOver;
    };
  }
}
