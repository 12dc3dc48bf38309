package dev.partita.replication.ratis.comparison;

import dev.partita.base.Clock;
import dev.partita.replication.ratis.comparison.ComparisonResult.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that take part in one comparison, in classes of those that have agreed so far. A
 * replica that fails a request leaves the panel and is reported as not compared. Not thread-safe.
 */
final class Panel implements AutoCloseable {
  private static final Duration LEADER_WAIT = Duration.ofSeconds(30);
  private static final Duration LEADER_POLL = Duration.ofMillis(200);

  /** A request to one replica. */
  interface Request {
    void send(RemoteReplica replica) throws IOException, InterruptedException;
  }

  private final List<Participant> members;
  private final Clock clock;
  private final Map<String, RemoteReplica> present = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private final Set<String> suspects = new HashSet<>();
  private final Set<String> preserved = new HashSet<>();
  private List<List<String>> classes;

  /** Where the replicas were first found to differ, and their classes there. */
  private String difference = "";

  private List<List<String>> firstSplit = List.of();

  Panel(List<Participant> members, Participant.Connector connector, Clock clock) {
    this.members = members;
    this.clock = clock;
    members.forEach(member -> present.put(member.node(), new RemoteReplica(member, connector)));
    this.classes = List.of(List.copyOf(present.keySet()));
  }

  int size() {
    return present.size();
  }

  boolean isComplete() {
    return problems.isEmpty();
  }

  List<String> problems() {
    return problems;
  }

  boolean hasDifference() {
    return !firstSplit.isEmpty();
  }

  /** The earliest checkpoint of the members; null unless all have one of the same pass. */
  @Nullable Checkpoint sharedCheckpoint() {
    List<Checkpoint> all =
        present.values().stream().map(RemoteReplica::checkpoint).filter(Objects::nonNull).toList();
    return all.size() == members.size()
            && all.stream().map(Checkpoint::pass).distinct().count() == 1
        ? Collections.min(all, Checkpoint.ORDER)
        : null;
  }

  /** Sends a request to each replica in turn. */
  void each(Request request) throws InterruptedException {
    for (RemoteReplica replica : List.copyOf(present.values())) {
      try {
        request.send(replica);
      } catch (IOException failed) {
        problems.add("node %s was not compared: %s".formatted(replica.node(), failed.getMessage()));
        present.remove(replica.node());
        replica.close();
      }
    }
  }

  /** Has the leader commit a marker. */
  void mark(long marker) throws IOException, InterruptedException {
    AtomicBoolean isCommitted = new AtomicBoolean();
    awaitLeader(
        replica -> isCommitted.set(isCommitted.get() || replica.mark(marker)), isCommitted::get);
  }

  /** Repeats a request until the leader has served it, which outlasts elections and handovers. */
  private void awaitLeader(Request request, BooleanSupplier isServed)
      throws IOException, InterruptedException {
    long start = clock.monotonicNanos();
    each(request);
    while (!isServed.getAsBoolean()) {
      if (present.isEmpty() || clock.monotonicNanos() - start > LEADER_WAIT.toNanos()) {
        throw new IOException("none of the replicas that respond leads the group");
      }
      Thread.sleep(LEADER_POLL);
      each(request);
    }
  }

  /** The nodes in classes of equal values. */
  static List<List<String>> partition(Collection<String> nodes, Map<String, ?> values) {
    Map<Object, List<String>> byValue = new LinkedHashMap<>();
    for (String node : nodes) {
      Object value = values.get(node);
      if (value != null) {
        byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(node);
      }
    }
    return List.copyOf(byValue.values());
  }

  /** Separates the replicas whose {@code values} for {@code subject} differ. */
  void separate(Map<String, ?> values, String subject) {
    classes = classes.stream().flatMap(nodes -> partition(nodes, values).stream()).toList();
    if (difference.isEmpty() && classes.size() > 1) {
      difference = subject;
      firstSplit = classes;
    }
  }

  /**
   * Has the replicas outside a majority record that they differ. The verdict may be hours away, and
   * a replica that fails before it would otherwise count as healthy.
   */
  void suspect(String subject) throws InterruptedException {
    String reason = "the replicas %s differ in %s".formatted(classes, subject);
    boolean hasNoMajority = classes.stream().noneMatch(this::isMajority);
    Set<String> told = hasNoMajority ? preserved : suspects;
    for (List<String> nodes : classes) {
      if (!isMajority(nodes)) {
        List<String> untold =
            nodes.stream().filter(present::containsKey).filter(told::add).toList();
        tell(untold, replica -> replica.dispute(reason, hasNoMajority));
      }
    }
  }

  /**
   * Tells each replica what was found.
   *
   * @param isWholeStore whether equality proves that a replica has not diverged
   */
  ComparisonResult conclude(boolean isWholeStore, long bytes) throws InterruptedException {
    try {
      checkMembers();
    } catch (IOException failed) {
      return abort(failed);
    }
    List<List<String>> found =
        classes.stream()
            .map(nodes -> nodes.stream().filter(present::containsKey).toList())
            .filter(nodes -> !nodes.isEmpty())
            .toList();
    List<String> compared = List.copyOf(present.keySet());
    List<String> majority = found.stream().filter(this::isMajority).findAny().orElse(List.of());
    List<String> minority = compared.stream().filter(node -> !majority.contains(node)).toList();
    if (isWholeStore && compared.size() > 1) {
      tell(majority, RemoteReplica::confirm);
    }
    boolean isComplete = isComplete();
    // After a rebuild, the comparison stays due and checks the result.
    if (isWholeStore && isComplete && (majority.isEmpty() || minority.isEmpty())) {
      tell(compared, RemoteReplica::complete);
    }
    if (found.size() == 1) {
      return isComplete
          ? result(Outcome.EQUAL, compared, List.of(), bytes)
          : incomplete(compared.size() > 1 ? compared : List.of(), bytes);
    }
    if (majority.isEmpty()) {
      String reason =
          "the replicas %s differ in %s, and no majority agrees".formatted(found, difference);
      List<String> copies = compared.stream().filter(this::isCopy).toList();
      if (!copies.isEmpty()) {
        problems.add(
            "the replicas %s do not count: they are copies of a disputed one".formatted(copies));
      }
      problems.add(reason);
      tell(compared, replica -> replica.dispute(reason, /* hasNoMajority= */ true));
      return result(Outcome.NO_MAJORITY, List.of(), compared, bytes);
    }
    String reason = "differs from the majority %s in %s".formatted(majority, difference);
    minority.forEach(node -> problems.add("the replica on " + node + " " + reason));
    tell(minority, replica -> replica.setAside("it " + reason, majority));
    return result(Outcome.MINORITY_DIFFERS, majority, minority, bytes);
  }

  /** Ends the comparison without telling the replicas anything. */
  ComparisonResult abort(IOException cause) {
    problems.add(String.valueOf(cause.getMessage()));
    return incomplete(List.of(), 0);
  }

  private ComparisonResult incomplete(List<String> equal, long bytes) {
    if (firstSplit.isEmpty()) {
      return result(Outcome.INCOMPLETE, equal, List.of(), bytes);
    }
    problems.add("the replicas %s differed in %s".formatted(firstSplit, difference));
    return result(
        Outcome.INCOMPLETE, List.of(), firstSplit.stream().flatMap(List::stream).toList(), bytes);
  }

  /** Also removes the replicas that have failed, or were replaced, since their last response. */
  private void checkMembers() throws IOException, InterruptedException {
    List<Participant> current = new ArrayList<>();
    awaitLeader(replica -> current.addAll(replica.status()), () -> !current.isEmpty());
    if (!roles(current).equals(roles(members))) {
      throw new IOException("the group's members changed during the comparison");
    }
  }

  private static Set<List<Object>> roles(List<Participant> members) {
    return members.stream()
        .map(member -> List.<Object>of(member.node(), member.incarnation(), member.votes()))
        .collect(Collectors.toSet());
  }

  /** Copies of a disputed replica count only if all voters agree. */
  private boolean isMajority(List<String> nodes) {
    List<String> voters =
        members.stream().filter(Participant::votes).map(Participant::node).toList();
    long votes = voters.stream().filter(node -> nodes.contains(node) && !isCopy(node)).count();
    return nodes.containsAll(voters) || 2 * votes > voters.size();
  }

  private boolean isCopy(String node) {
    RemoteReplica replica = present.get(node);
    return replica != null && replica.isCopy();
  }

  private void tell(List<String> nodes, Request verdict) throws InterruptedException {
    for (String node : nodes) {
      try {
        verdict.send(Objects.requireNonNull(present.get(node)));
      } catch (IOException failed) {
        problems.add(
            "node %s did not acknowledge the result: %s".formatted(node, failed.getMessage()));
      }
    }
  }

  private ComparisonResult result(
      Outcome outcome, List<String> equal, List<String> differing, long bytes) {
    return new ComparisonResult(outcome, equal, differing, bytes, List.copyOf(problems));
  }

  @Override
  public void close() {
    present.values().forEach(RemoteReplica::close);
  }
}
