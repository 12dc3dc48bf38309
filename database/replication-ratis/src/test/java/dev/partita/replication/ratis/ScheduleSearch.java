package dev.partita.replication.ratis;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.testing.schedule.Pause;
import dev.partita.testing.schedule.PausePoint;
import dev.partita.testing.schedule.PausePoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Searches for schedules that violate {@link RaftSafety}. Each step disturbs the network, pauses
 * threads at random points, starts elections and changes, resumes the threads, and checks.
 *
 * <p>The seed decides the steps. The timing of the threads that are not paused is not controlled,
 * so a violation may need several runs of its seed.
 */
final class ScheduleSearch {
  private static final int ELECTION_MILLIS = 200;
  private static final int POINTS_MAX = 8;
  private static final int ALL_THREADS = 1_000;

  private final WatchedGroup group;
  private final Random random;
  private final List<Runnable> cures = new ArrayList<>();
  private final List<Thread> actions = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private final StringBuilder trace = new StringBuilder();
  private int leader;
  private Members members;

  /** Most faults of a step concern one node, because races need several of them to meet. */
  private int victim;

  private ScheduleSearch(long seed, Path directory) {
    random = new Random(seed);
    group = new WatchedGroup(4 + Math.floorMod(seed, 2), ELECTION_MILLIS, directory);
  }

  /** Arguments: a directory, the seed, and the duration in seconds. */
  public static void main(String[] arguments) {
    new ScheduleSearch(Long.parseLong(arguments[1]), Path.of(arguments[0]))
        .run(Long.parseLong(arguments[2]) * 1_000_000_000);
  }

  private void run(long nanos) {
    group.startClients();
    long start = System.nanoTime();
    int steps = 0;
    do {
      group.awaitRecovery();
      trace.setLength(0);
      trace.append(
          "step %d at %d s:".formatted(++steps, (System.nanoTime() - start) / 1_000_000_000));
      step();
    } while (System.nanoTime() - start < nanos);
    group.awaitRecovery();
    group.finish(
        "%d steps, %d points, %d writes, %s"
            .formatted(
                steps, PausePoints.reached().size(), group.safety.lastAcknowledged(), counts));
  }

  private void step() {
    leader = group.awaitLeader();
    members = group.log(leader).members();
    victim = any(voters().stream().filter(node -> node != leader).toList());
    disturbNetwork();
    WatchedGroup.sleep(random.nextInt(30));
    List<PausePoint> reached =
        PausePoints.reached().stream()
            .filter(point -> !point.owner().matches("Test.*|WatchedGroup|RaftSafety"))
            .toList();
    Map<PausePoint, Pause> pauses = new LinkedHashMap<>();
    for (int count = 1 + random.nextInt(POINTS_MAX); count > 0; count--) {
      int threads = random.nextInt(3) == 0 ? ALL_THREADS : 1;
      pauses.computeIfAbsent(
          PausePoints.draw(reached, random), point -> Pause.at(point::equals, threads));
    }
    // Sometimes long enough for every timer to reach its points.
    WatchedGroup.sleep(random.nextInt(4) == 0 ? 2 * ELECTION_MILLIS : 20);
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      act();
      WatchedGroup.sleep(20 + random.nextInt(60));
    }
    WatchedGroup.sleep(random.nextInt(4) == 0 ? random.nextInt(4 * ELECTION_MILLIS) : 0);
    pauses.forEach((point, pause) -> {
      if (pause.isReached()) {
        note("pause", point);
        pause.close();
        WatchedGroup.sleep(random.nextInt(30));
      }
      pause.close();
    });
    System.out.println(trace);
    WatchedGroup.sleep(20);
    group.check();
    cures.forEach(Runnable::run);
    cures.clear();
    group.await("the actions to end", () -> actions.stream().noneMatch(Thread::isAlive));
    actions.clear();
    group.check();
  }

  private void disturbNetwork() {
    int other = any(group.nodes());
    switch (random.nextInt(8)) {
      case 0, 1, 2 -> separate(List.of(leader), List.of(victim));
      case 3 -> separate(List.of(leader), group.nodes());
      case 4 -> separate(List.of(leader, other), without(group.nodes(), other));
      case 5 -> disturb(any(group.nodes()), other, random.nextBoolean());
      default -> {}
    }
    group.cluster.network.appends.refused = any(List.of(5, 5, 500, 1_000));
    group.cluster.network.appends.unanswered = any(List.of(0, 0, 200));
  }

  private void separate(List<Integer> some, List<Integer> others) {
    boolean isLost = random.nextInt(3) == 0;
    for (int one : some) {
      for (int other : others) {
        if (!some.contains(other)) {
          disturb(one, other, isLost);
          disturb(other, one, isLost);
        }
      }
    }
  }

  private void disturb(int from, int to, boolean isLost) {
    TestNetwork network = group.cluster.network;
    if (from == to) {
      return;
    }
    note(isLost ? "lose" : "delay", from + ">" + to);
    if (isLost) {
      network.setCut(from, to, true);
      cures.add(() -> network.setCut(from, to, false));
    } else {
      network.setStalled(from, to, true);
      cures.add(() -> network.setStalled(from, to, false));
    }
  }

  private void act() {
    int node = random.nextInt(3) == 0 ? any(voters()) : victim;
    RatisLog log = group.log(node);
    RatisLog leading = group.log(leader);
    int choice = random.nextInt(40);
    if (choice < 22) {
      boolean skipsPreVote = choice < 19;
      start("election", node, () -> group.member(node).standForElection(skipsPreVote));
    } else if (choice < 33) {
      changeMembers();
    } else if (choice < 36) {
      start("handover", node, () -> leading.handOver(group.cluster.members.get(node)).join());
    } else if (choice < 38) {
      start("step down", leader, leading.leadership()::stepDown);
    } else if (choice < 39) {
      start("restart", node, () -> restart(log));
    } else {
      // The loss of a quorum's files is beyond Raft, so only the victim loses them.
      Fault fault = new Fault(random.nextBoolean(), WatchedGroup.INJECTED);
      RatisLog damaged = group.log(victim);
      start("rebuild", victim, () -> damaged.repair().fence(fault));
    }
  }

  private static void restart(RatisLog log) {
    try {
      log.attendance().restart(() -> {});
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Keeps the leader, and mostly three voters; another node may be a learner. */
  private void changeMembers() {
    List<Member> seen = group.cluster.network.seenFrom(leader);
    List<Member> others = new ArrayList<>(without(seen, seen.get(leader)));
    Collections.shuffle(others, random);
    int count = random.nextInt(3) == 0 ? random.nextInt(3, group.size + 1) : 3;
    others.addFirst(seen.get(leader));
    List<Member> voters = others.subList(0, count);
    List<Member> learners = others.subList(count, Math.min(group.size, count + random.nextInt(4)));
    RatisLog log = group.log(leader);
    start(
        "members",
        voters.stream().map(Member::id).toList() + "+" + learners.size(),
        () -> log.changeMembers(voters, learners).handle((_, _) -> true).join());
  }

  private void start(String name, Object subject, Runnable action) {
    note(name, subject);
    actions.add(Thread.ofPlatform().name(name).start(action));
  }

  private void note(String name, Object subject) {
    counts.merge(name, 1, Integer::sum);
    trace.append(' ').append(name).append(' ').append(subject).append(';');
  }

  private List<Integer> voters() {
    return group.nodes().stream()
        .filter(node -> members.hasVoter(group.cluster.members.get(node)))
        .toList();
  }

  private static <T> List<T> without(List<T> all, T one) {
    return all.stream().filter(each -> !each.equals(one)).toList();
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
