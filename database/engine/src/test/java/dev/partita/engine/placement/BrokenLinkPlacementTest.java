package dev.partita.engine.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode.State;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Leaderships leave broken links, and do not flap. */
class BrokenLinkPlacementTest extends PlacementFixture {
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
}
