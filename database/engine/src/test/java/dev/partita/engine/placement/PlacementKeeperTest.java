package dev.partita.engine.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.NodeId;
import dev.partita.engine.fake.ManualScheduler;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.ClusterNode.State;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Zones;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.placement.GroupMembers.Replica;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes come, go and are lost; the replicas of two groups follow. */
class PlacementKeeperTest {
  private static final int GROUPS = 2;
  private static final Duration REPLACE_AFTER = Duration.ofMinutes(10);

  private final MemoryNode metadata = new MemoryNode(GROUPS);
  private final TableCatalog catalog = metadata.catalog();
  private final ManualScheduler scheduler = metadata.scheduler;
  private final Map<Integer, FakeGroup> groups = new HashMap<>();
  private final Map<NodeId, Set<Integer>> replicas = new HashMap<>();
  private final Set<NodeId> unreachable = new HashSet<>();
  private final Set<NodeId> fullDisks = new HashSet<>();
  private final Set<NodeId> withBrokenLinks = new HashSet<>();
  private final Set<NodeId> pinning = new HashSet<>();
  private final Set<NodeId> slow = new HashSet<>();
  private boolean isCopyingForever;

  /** What all replicas of a group agree on. */
  private static final class FakeGroup {
    Set<Replica> voters = Set.of();
    Set<Replica> learners = Set.of();
    NodeId leader = new NodeId("a");
    final Set<NodeId> formerLeaders = new HashSet<>();
  }

  /** A group as a node sees it. */
  private final class SeenGroup implements GroupMembers {
    private final FakeGroup group;
    private final NodeId here;
    private final int number;

    SeenGroup(int number, NodeId here) {
      this.number = number;
      this.group = group(number);
      this.here = here;
    }

    @Override
    public boolean isLeading() {
      return group.leader.equals(here) && !unreachable.contains(here);
    }

    @Override
    public Set<Replica> voters() {
      return group.voters;
    }

    @Override
    public Set<Replica> learners() {
      return group.learners;
    }

    @Override
    public CompletableFuture<@Nullable Void> change(
        Collection<ClusterNode> voters, Collection<ClusterNode> learners) {
      Set<Replica> next = voters.stream().map(Replica::of).collect(Collectors.toSet());
      Set<Replica> gone = new HashSet<>(group.voters);
      gone.removeAll(next);
      assertTrue(gone.size() <= (group.voters.size() == 5 ? 2 : 1), "too many go: " + gone);
      assertTrue(catalog.format() < Zones.FORMAT || Zones.critical(voters) == null, "" + voters);
      assertTrue(voters.stream().anyMatch(node -> node.id().equals(here)), "the leader goes");
      for (ClusterNode node : voters) {
        if (number > 0 && !open(node.id()).contains(number)) {
          return CompletableFuture.failedFuture(new IllegalStateException("is not open"));
        }
      }
      if (isCopyingForever) {
        return new CompletableFuture<>();
      }
      group.voters = next;
      group.learners = learners.stream().map(Replica::of).collect(Collectors.toSet());
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean isRemoved(Collection<ClusterNode> others) {
      return !isMember(number, here);
    }

    @Override
    public boolean hasFullDisk(ClusterNode node) {
      return fullDisks.contains(node.id());
    }

    @Override
    public boolean isBetterConnected(ClusterNode node, ClusterNode other) {
      return !withBrokenLinks.contains(node.id()) && withBrokenLinks.contains(other.id());
    }

    @Override
    public boolean isSlow(ClusterNode node) {
      return slow.contains(node.id());
    }

    @Override
    public boolean isPinned() {
      return pinning.contains(here);
    }

    @Override
    public CompletableFuture<Boolean> handOver(ClusterNode to) {
      group.formerLeaders.add(group.leader);
      assertTrue(group.voters.contains(Replica.of(to)));
      group.leader = to.id();
      return CompletableFuture.completedFuture(true);
    }
  }

  private FakeGroup group(int number) {
    return Objects.requireNonNull(groups.get(number));
  }

  private Set<Integer> open(NodeId node) {
    return Objects.requireNonNull(replicas.get(node));
  }

  private boolean isMember(int group, NodeId node) {
    return group(group).voters.contains(new Replica(node, 1));
  }

  private class Replicas implements LocalReplicas {
    private final NodeId here;
    private final Set<Integer> open;

    Replicas(NodeId here, Set<Integer> open) {
      this.here = here;
      this.open = open;
    }

    @Override
    public Set<Integer> groups() {
      return open;
    }

    @Override
    public void open(int group) {
      assertTrue(open.add(group));
    }

    @Override
    public void delete(int group) {
      assertFalse(isMember(group, here), "still votes");
      assertTrue(open.remove(group));
    }

    @Override
    public @Nullable GroupMembers members(int group) {
      return group == 0 || open.contains(group) ? new SeenGroup(group, here) : null;
    }
  }

  @BeforeEach
  void found() throws Exception {
    catalog.fixGroupCount(GROUPS);
    Set<Replica> founders = new HashSet<>();
    for (String name : List.of("a", "b", "c")) {
      founders.add(new Replica(new NodeId(name), 1));
    }
    for (int group = 0; group <= GROUPS; group++) {
      groups.put(group, new FakeGroup());
      group(group).voters = founders;
    }
    catalog.changeMembership(
        none -> none.with(node("a", "a")).with(node("b", "b")).with(node("c", "c")), _ -> {});
    for (String name : List.of("a", "b", "c")) {
      start(name, name, Set.of(1, 2));
    }
    pass(Duration.ofSeconds(5));
  }

  private static ClusterNode node(String name, String zone) {
    return new ClusterNode(new NodeId(name), 1, 0, zone, "host", 7000, State.ACTIVE);
  }

  private void start(String name, String zone, Set<Integer> open) {
    NodeId id = new NodeId(name);
    put(node(name, zone));
    replicas.put(id, new TreeSet<>(open));
    new PlacementKeeper(
            id,
            catalog,
            new Replicas(id, open(id)),
            node -> !unreachable.contains(node),
            scheduler,
            Runnable::run,
            metadata.clock,
            PlacementSettings.DEFAULT.replacingAfter(REPLACE_AFTER))
        .start();
  }

  private void put(ClusterNode node) {
    catalog.changeMembership(present -> present.with(node), _ -> {});
  }

  private void pass(Duration time) {
    scheduler.advance(time);
  }

  private String voters(int group) {
    return group(group).voters.stream()
        .map(replica -> replica.node().text())
        .sorted()
        .collect(Collectors.joining());
  }

  private void in(State state, String name) {
    Membership present = catalog.membership();
    put(Objects.requireNonNull(present.find(new NodeId(name))).in(state));
  }

  @Test
  void eachNodeLeadsAGroupAfterAWhile() {
    pass(Duration.ofMinutes(2));
    assertEquals(3, groups.values().stream().map(group -> group.leader).distinct().count());
  }

  private String leaders() {
    return groups.values().stream()
        .map(group -> group.leader.text())
        .sorted()
        .collect(Collectors.joining());
  }

  @Test
  void leadershipsLeaveABrokenLinkAndReturnOnlyAfterItsRepair() {
    pass(Duration.ofMinutes(2));
    List<NodeId> ends = List.of(new NodeId("a"), new NodeId("c"));
    withBrokenLinks.addAll(ends);
    pass(Duration.ofSeconds(2));
    withBrokenLinks.clear();
    pass(Duration.ofSeconds(5));
    assertEquals("abc", leaders());

    withBrokenLinks.addAll(ends);
    pass(Duration.ofSeconds(5));
    assertEquals("bbb", leaders());
    groups.values().forEach(group -> group.formerLeaders.clear());
    pass(Duration.ofMinutes(5));
    assertFalse(ends.stream().anyMatch(this::hasLed));

    withBrokenLinks.clear();
    pass(Duration.ofMinutes(2));
    assertEquals("abc", leaders());
  }

  @Test
  void aSlowVoterLeadsOnlyIfAllOthersHaveBrokenLinks() {
    slow.add(new NodeId("b"));
    withBrokenLinks.add(new NodeId("a"));
    pass(Duration.ofSeconds(5));
    assertEquals("ccc", leaders());
    withBrokenLinks.add(new NodeId("c"));
    pass(Duration.ofSeconds(5));
    assertEquals("bbb", leaders());
  }

  @Test
  void leadershipsLeaveABrokenLinkWhileAReplicaIsCopied() {
    isCopyingForever = true;
    start("d", "b", Set.of());
    in(State.DRAINING, "b");
    pass(Duration.ofSeconds(30));
    assertEquals("aaa", leaders());
    withBrokenLinks.add(new NodeId("a"));
    pass(Duration.ofSeconds(5));
    assertEquals("ccc", leaders());

    // Only the voter that is being drained reaches all nodes now.
    withBrokenLinks.add(new NodeId("c"));
    pass(Duration.ofSeconds(5));
    groups.values().forEach(group -> group.formerLeaders.clear());
    pass(Duration.ofMinutes(5));
    assertFalse(withBrokenLinks.stream().anyMatch(this::hasLed));
  }

  @Test
  void aBrokenLinkDoesNotMoveALeadershipToAFullDisk() {
    pass(Duration.ofMinutes(2));
    fullDisks.add(new NodeId("b"));
    withBrokenLinks.addAll(List.of(new NodeId("a"), new NodeId("c")));
    pass(Duration.ofMinutes(2));
    assertEquals("abc", leaders());
  }

  @Test
  void aPinHoldsAgainstThePlacementButNotAgainstABrokenLink() {
    pinning.add(new NodeId("a"));
    pass(Duration.ofMinutes(5));
    assertEquals("aaa", leaders());
    withBrokenLinks.add(new NodeId("a"));
    pass(Duration.ofSeconds(5));
    assertFalse(leaders().contains("a"));
  }

  private boolean hasLed(NodeId node) {
    return groups.values().stream()
        .anyMatch(group -> group.leader.equals(node) || group.formerLeaders.contains(node));
  }

  @Test
  void aFullDiskGetsNoDataReplicaWhileItsZoneHasAnotherNode() {
    fullDisks.add(new NodeId("d"));
    start("d", "c", Set.of());
    pass(Duration.ofMinutes(2));
    assertEquals(List.of("abc", "abc"), List.of(voters(1), voters(2)));
    start("e", "c", Set.of());
    in(State.DRAINING, "c");
    pass(Duration.ofMinutes(2));
    assertEquals(List.of("abe", "abe"), List.of(voters(1), voters(2)));
    fullDisks.clear();
    pass(Duration.ofMinutes(2));
    assertEquals(1, open(new NodeId("d")).size());
  }

  @Test
  void aFullDiskGetsNoLeadershipUntilItHasSpace() {
    NodeId full = new NodeId("b");
    fullDisks.add(full);
    pass(Duration.ofMinutes(2));
    start("d", "a", Set.of());
    in(State.DRAINING, "a");
    pass(Duration.ofMinutes(2));
    assertEquals("bcd bcd bcd", voters(0) + " " + voters(1) + " " + voters(2));
    assertFalse(hasLed(full));
    fullDisks.clear();
    pass(Duration.ofMinutes(2));
    assertTrue(hasLed(full));
  }

  @Test
  void aLeaderIsDrainedAlthoughAllOtherDisksAreFull() {
    fullDisks.addAll(Set.of(new NodeId("b"), new NodeId("c")));
    start("d", "a", Set.of());
    in(State.DRAINING, "a");
    pass(Duration.ofMinutes(2));
    assertEquals("bcd bcd bcd", voters(0) + " " + voters(1) + " " + voters(2));
  }

  @Test
  void aNewNodeFollowsTheMetadataAndTakesReplicas() {
    start("d", "a", Set.of());
    start("e", "b", Set.of());
    start("f", "c", Set.of());
    pass(Duration.ofMinutes(2));
    assertEquals(1, group(0).learners.size());
    assertEquals("5 3 3", voters(0).length() + " " + voters(1).length() + " " + voters(2).length());
    Set<String> used = new TreeSet<>(List.of((voters(0) + voters(1) + voters(2)).split("")));
    assertEquals(6, used.size());
    replicas.forEach((node, open) -> {
      for (int group = 1; group <= GROUPS; group++) {
        assertEquals(voters(group).contains(node.text()), open.contains(group), node + " " + group);
      }
    });
  }

  @Test
  void theMetadataGroupFollowsTheZoneRuleOnceTheUpgradeIsFinalized() throws Exception {
    start("d", "a", Set.of());
    pass(Duration.ofMinutes(2));
    assertEquals("abcd", voters(0));
    catalog.useFormat(Zones.FORMAT);
    pass(Duration.ofMinutes(2));
    assertTrue(voters(0).matches("abc|bcd"), voters(0));
    assertEquals(1, group(0).learners.size());
    start("e", "b", Set.of());
    pass(Duration.ofMinutes(2));
    assertEquals("abcde", voters(0));
    start("f", "a", Set.of());
    in(State.DRAINING, "a");
    pass(Duration.ofMinutes(2));
    assertEquals("bcdef", voters(0));
    in(State.DRAINING, "b");
    pass(Duration.ofMinutes(2));
    assertTrue(voters(0).matches("cde|cef"), voters(0));
  }

  @Test
  void othersTakeOverFromANodeThatStaysAway() {
    NodeId lost = new NodeId("b");
    start("d", "b", Set.of());
    pass(Duration.ofMinutes(2));
    unreachable.add(lost);
    groups.values().forEach(group -> group.leader = new NodeId("c"));
    pass(Duration.ofMinutes(9));
    assertTrue((voters(0) + voters(1) + voters(2)).contains("b"));
    pass(Duration.ofMinutes(3));
    assertEquals("acd acd acd", voters(0) + " " + voters(1) + " " + voters(2));
  }

  @Test
  void aNewLeadershipTimesAnAbsenceFromItsOwnStart() {
    start("d", "b", Set.of());
    pass(Duration.ofMinutes(2));
    unreachable.add(new NodeId("b"));
    groups.values().forEach(group -> group.leader = new NodeId("c"));
    pass(Duration.ofMinutes(9));
    Membership before = catalog.membership();
    metadata.metadataLog.follow("elsewhere");
    metadata.metadataLog.lead();
    pass(Duration.ofMinutes(9));
    assertEquals(before, catalog.membership());
    pass(Duration.ofMinutes(3));
    assertEquals("acd acd acd", voters(0) + " " + voters(1) + " " + voters(2));
  }

  @Test
  void aNodeThatReplaysTheRemovalOfItsPredecessorDoesNotReportItAsItsOwn() {
    ClusterNode first = node("d", "b");
    put(first.in(State.REMOVED));
    PlacementKeeper keeper =
        new PlacementKeeper(
            first.id(),
            catalog,
            new Replicas(first.id(), new TreeSet<>()) {
              @Override
              public int incarnation() {
                return 2;
              }
            },
            _ -> true,
            scheduler,
            Runnable::run,
            metadata.clock,
            PlacementSettings.DEFAULT);
    keeper.start();
    pass(Duration.ofSeconds(5));
    assertFalse(keeper.isRemoved());

    put(new ClusterNode(first.id(), 2, 1, "b", "host", 7000, State.REMOVED));
    pass(Duration.ofSeconds(5));
    assertTrue(keeper.isRemoved());
  }

  @Test
  void aLookOfAnEarlierLeadershipStoresNothing() {
    start("d", "b", Set.of());
    pass(Duration.ofMinutes(2));
    Membership before = catalog.membership();
    NodeId lost = new NodeId("b");
    AtomicBoolean isDeposing = new AtomicBoolean();
    Predicate<NodeId> isReachable =
        node -> {
          if (isDeposing.getAndSet(false)) {
            metadata.metadataLog.follow("elsewhere");
            metadata.metadataLog.lead();
          }
          return !node.equals(lost);
        };
    // A keeper that is no member runs only the placement, so that is what asks.
    NodeId outsider = new NodeId("z");
    new PlacementKeeper(
            outsider,
            catalog,
            new Replicas(outsider, new TreeSet<>()),
            isReachable,
            scheduler,
            Runnable::run,
            metadata.clock,
            PlacementSettings.DEFAULT.replacingAfter(REPLACE_AFTER))
        .start();
    pass(REPLACE_AFTER);
    isDeposing.set(true);
    pass(Duration.ofSeconds(1));
    assertFalse(isDeposing.get());
    assertEquals(before, catalog.membership());
    pass(REPLACE_AFTER.plusSeconds(1));
    assertNotEquals(before, catalog.membership());
  }

  @Test
  void aDrainedNodeKeepsNothingThatOthersCanTake() {
    start("d", "a", Set.of());
    in(State.DRAINING, "a");
    pass(Duration.ofMinutes(2));
    assertEquals("bcd bcd bcd", voters(0) + " " + voters(1) + " " + voters(2));
    assertEquals(Set.of(), open(new NodeId("a")));
    assertEquals(Set.of(new Replica(new NodeId("a"), 1)), group(0).learners);
  }

  @Test
  void aNodeThatLostItsDiskIsFilledUp() {
    NodeId lost = new NodeId("c");
    open(lost).clear();
    put(new ClusterNode(lost, 2, 0, "c", "host", 7000, State.ACTIVE));
    pass(Duration.ofMinutes(1));
    assertEquals(Set.of(1, 2), open(lost));
    groups
        .values()
        .forEach(group -> {
          assertEquals(3, group.voters.size());
          assertTrue(group.voters.contains(new Replica(lost, 2)));
        });
  }
}
