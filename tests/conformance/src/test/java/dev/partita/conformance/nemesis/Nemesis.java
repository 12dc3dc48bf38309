package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Harms a cluster and heals it again, half of the time a node that leads. Each round harms one or
 * two nodes, or all, and ends with a liveness check. The seed decides which faults happen to which
 * nodes, and when.
 */
final class Nemesis {
  /** While one node is harmed, another one is with a chance of one in this many. */
  private static final int SECOND_ONE_IN = 2;

  private static final int PAUSE_MILLIS_MAX = 2_000;
  private static final int SHORT_MILLIS_MAX = 3_000;
  private static final int LONG_MILLIS_MAX = 10_000;

  /** A fault that has not been healed. */
  private record Wound(String fault, int node, long endNanos, Fault.Cure cure) {}

  private final Map<String, Fault> faults;
  private final ServerCluster cluster;
  private final Control control;
  private final Liveness liveness;
  private final RandomGenerator random;
  private final List<Wound> wounds = new ArrayList<>();

  /** The faults that have not had their turn; when all have, all are here again. */
  private final List<String> ahead = new ArrayList<>();

  private final Map<String, Integer> counts = new TreeMap<>();
  private final long start = System.nanoTime();

  Nemesis(
      Map<String, Fault> faults, ServerCluster cluster, Liveness liveness, RandomGenerator random) {
    this.liveness = liveness;
    this.faults = faults;
    this.cluster = cluster;
    this.control = new Control(cluster);
    this.random = random;
  }

  /** Harms the cluster for this long, or until {@code hasFailed}, and heals it. */
  void run(Duration length, BooleanSupplier hasFailed) throws InterruptedException, IOException {
    liveness.awaitHealthy();
    long end = System.nanoTime() + length.toNanos();
    while (System.nanoTime() < end && !hasFailed.getAsBoolean()) {
      round();
    }
  }

  private void round() throws InterruptedException, IOException {
    if (ahead.isEmpty()) {
      ahead.addAll(faults.keySet());
    }
    String first = choose(ahead);
    strike(first);
    List<String> overlapping =
        faults.keySet().stream().filter(name -> Faults.mayOverlap(first, name)).toList();
    if (!overlapping.isEmpty() && random.nextInt(SECOND_ONE_IN) == 0) {
      TimeUnit.MILLISECONDS.sleep(random.nextInt(PAUSE_MILLIS_MAX));
      List<String> unused = overlapping.stream().filter(ahead::contains).toList();
      strike(choose(unused.isEmpty() ? overlapping : unused));
    }
    int other = choose(unharmed());
    Liveness.await(() -> {
      heal(System.nanoTime());
      return wounds.isEmpty() ? null : wounds.toString();
    });
    liveness.check(other);
    say("recovered, and writable without node" + other);
  }

  private <T> T choose(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** The nodes that have no fault and are not just starting. */
  private List<Integer> unharmed() {
    return IntStream.range(0, cluster.nodes().size())
        .filter(node ->
            cluster.nodes().get(node).isReady()
                && wounds.stream().noneMatch(wound -> wound.node() == node))
        .boxed()
        .toList();
  }

  /** Those of some nodes that lead groups of items, as the first of them knows. */
  private List<Integer> leaders(List<Integer> nodes) {
    Set<String> names = control.leaders(nodes.getFirst());
    return nodes.stream().filter(node -> names.contains(Control.name(node))).toList();
  }

  private void strike(String name) throws IOException {
    List<Integer> unharmed = unharmed();
    List<Integer> leaders = leaders(unharmed);
    int node = choose(random.nextBoolean() || leaders.isEmpty() ? unharmed : leaders);
    ahead.remove(name);
    long millis = random.nextInt(random.nextBoolean() ? LONG_MILLIS_MAX : SHORT_MILLIS_MAX);
    say("%s of node%d for %d ms".formatted(name, node, millis));
    Fault.Cure cure = Objects.requireNonNull(faults.get(name)).strike(node, random);
    wounds.add(
        new Wound(name, node, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis), cure));
    counts.merge(name, 1, Integer::sum);
  }

  private void heal(long now) {
    for (Wound wound : List.copyOf(wounds)) {
      if (wound.endNanos() < now && wound.cure().step()) {
        wounds.remove(wound);
        say("end of %s of node%d".formatted(wound.fault(), wound.node()));
      }
    }
  }

  private void say(String what) {
    System.out.printf("%s %8.3f %s%n", Instant.now(), (System.nanoTime() - start) / 1e9, what);
  }

  /** How often each fault has happened. */
  Map<String, Integer> counts() {
    return counts;
  }
}
