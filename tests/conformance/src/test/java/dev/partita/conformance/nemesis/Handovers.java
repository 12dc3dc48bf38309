package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Moves the leadership of each group of a node to that node and away again, as {@code cluster lead}
 * does.
 */
final class Handovers implements Fault {
  static final String NAME = "handovers";

  /** Leaves each leader time to serve requests. */
  private static final int PAUSE_MILLIS_MIN = 500;

  private static final int PAUSE_MILLIS_MAX = 1_500;

  private final Control control;
  private final int nodes;
  private final AtomicInteger completed = new AtomicInteger();

  Handovers(ServerCluster cluster) {
    this.control = new Control(cluster);
    this.nodes = cluster.nodes().size();
  }

  @Override
  public Cure strike(int node, RandomGenerator random) {
    Random seeds = new Random(random.nextLong());
    List<Repeater> groups = new ArrayList<>();
    for (int group : control.leadersByGroup(node).keySet()) {
      Random ofGroup = new Random(seeds.nextLong());
      groups.add(new Repeater(NAME, () -> handOver(node, group, ofGroup)));
    }
    return () -> Repeater.finish(groups);
  }

  private void handOver(int node, int group, Random random) throws InterruptedException {
    Thread.sleep(random.nextInt(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX));
    String leader = control.leadersByGroup(node).getOrDefault(group, "");
    if (leader.isEmpty()) {
      return;
    }
    List<Integer> targets = new ArrayList<>(IntStream.range(0, nodes).boxed().toList());
    Collections.shuffle(targets, random);
    Collections.swap(targets, 0, targets.indexOf(node));
    for (int target : targets) {
      if (!leader.equals(Control.name(target)) && control.lead(target, group)) {
        completed.incrementAndGet();
        return;
      }
    }
  }

  int completed() {
    return completed.get();
  }
}
