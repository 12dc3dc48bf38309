package dev.partita.replication.ratis;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.testing.schedule.Pause;
import dev.partita.testing.schedule.PausePoint;
import dev.partita.testing.schedule.PausePoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Searches for schedules that violate {@link RaftSafety}. Each step disturbs the network, pauses a
 * thread at a random point, starts elections and changes around it, resumes it, and checks.
 *
 * <p>The seed decides the steps. The timing of the threads that are not paused is not controlled,
 * so a violation may need several runs of its seed.
 */
final class ScheduleSearch {
  private static final int ELECTION_MILLIS = 200;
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

  /** The node of a paused thread, if that is known; otherwise the victim. */
  private int paused;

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
            .formatted(steps, PausePoints.reachedCount(), group.safety.lastAcknowledged(), counts));
  }

  private void step() {
    leader = group.awaitLeader();
    members = group.log(leader).members();
    victim = any(voters().stream().filter(node -> node != leader).toList());
    paused = victim;
    disturbNetwork();
    WatchedGroup.sleep(random.nextInt(20));
    Map<PausePoint, Pause> pauses = new LinkedHashMap<>();
    for (PausePoint point : PausePoints.draw(random)) {
      pauses.put(point, Pause.at(point::equals, random.nextInt(3) == 0 ? ALL_THREADS : 1));
    }
    provoke(pauses.values());
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      act();
      WatchedGroup.sleep(30 + random.nextInt(50));
    }
    WatchedGroup.sleep(random.nextInt(6) == 0 ? random.nextInt(4 * ELECTION_MILLIS) : 0);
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

  /** Tries to bring a thread to a pause: by the load and the timers, else by an action. */
  private void provoke(Collection<Pause> pauses) {
    if (!isReached(pauses, random.nextBoolean() ? 20 : ELECTION_MILLIS)) {
      if (random.nextInt(4) == 0) {
        changeMembers(any(group.nodes()));
      } else {
        elect(victim, true);
      }
      var _ = isReached(pauses, ELECTION_MILLIS / 2);
    }
    for (int node : group.nodes()) {
      if (pauses.stream().anyMatch(pause -> pause.monitor() == group.member(node).division)) {
        paused = node;
      }
    }
  }

  private static boolean isReached(Collection<Pause> pauses, int millis) {
    for (int waited = 0;
        waited < millis && pauses.stream().noneMatch(Pause::isReached);
        waited += 2) {
      WatchedGroup.sleep(2);
    }
    return pauses.stream().anyMatch(Pause::isReached);
  }

  private void disturbNetwork() {
    int other = any(group.nodes());
    switch (random.nextInt(10)) {
      case 0, 1, 2, 3 -> separate(List.of(leader), List.of(victim));
      case 4 -> separate(List.of(leader, any(List.of(leader, other))), group.nodes());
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
    int node = any(List.of(paused, victim, any(voters())));
    RatisLog leading = group.log(leader);
    int choice = random.nextInt(100);
    if (choice < 22) {
      elect(victim, true);
    } else if (choice < 45) {
      elect(any(without(voters(), paused)), true);
    } else if (choice < 52) {
      elect(paused, random.nextBoolean());
    } else if (choice < 70) {
      separate(List.of(paused), group.nodes());
      elect(paused, false);
    } else if (choice < 90) {
      changeMembers(paused);
    } else if (choice < 95) {
      start("handover", node, () -> leading.handOver(group.cluster.members.get(node)).join());
    } else if (choice < 97) {
      start("step down", leader, leading.leadership()::stepDown);
    } else if (choice < 98) {
      start("restart", node, () -> restart(group.log(node)));
    } else {
      // Raft does not survive the loss of a quorum's files, so only the victim loses them.
      Fault fault = new Fault(random.nextBoolean(), WatchedGroup.INJECTED);
      RatisLog damaged = group.log(victim);
      start("rebuild", victim, () -> damaged.repair().fence(fault));
    }
  }

  private void elect(int node, boolean skipsPreVote) {
    start("election", node, () -> group.member(node).standForElection(skipsPreVote));
  }

  private static void restart(RatisLog log) {
    try {
      log.attendance().restart(() -> {});
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Keeps the leader, and mostly three voters. {@code changed} starts or stops to vote. */
  private void changeMembers(int changed) {
    List<Member> seen = group.cluster.network.seenFrom(leader);
    List<Member> others = new ArrayList<>(without(seen, seen.get(changed)));
    Collections.shuffle(others, random);
    others.add(members.hasVoter(seen.get(changed)) ? others.size() : 0, seen.get(changed));
    others.remove(seen.get(leader));
    others.addFirst(seen.get(leader));
    int count = random.nextInt(4) == 0 ? random.nextInt(3, group.size + 1) : 3;
    List<Member> voters = others.subList(0, count);
    List<Member> learners = others.subList(count, Math.min(group.size, count + random.nextInt(5)));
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
