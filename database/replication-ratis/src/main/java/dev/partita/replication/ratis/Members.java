package dev.partita.replication.ratis;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The nodes that have a replica of a group.
 *
 * @param voters those that take part in elections and majorities
 * @param learners those that only follow
 */
public record Members(List<Member> voters, List<Member> learners) {
  /**
   * Checks that no member is there twice.
   *
   * @throws IllegalArgumentException if not
   */
  public Members {
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
    Set<RaftPeerId> ids = new HashSet<>();
    for (Member member : Stream.concat(voters.stream(), learners.stream()).toList()) {
      if (!ids.add(member.raftId())) {
        throw new IllegalArgumentException("node " + member.id() + " is a member twice");
      }
    }
  }

  /** Whether this incarnation of a node votes. */
  public boolean hasVoter(Member member) {
    return contains(voters, member);
  }

  /** Whether this incarnation of a node only follows. */
  public boolean hasLearner(Member member) {
    return contains(learners, member);
  }

  boolean contains(RaftPeerId raftId) {
    return contains(voters, raftId) || contains(learners, raftId);
  }

  private static boolean contains(List<Member> members, Member wanted) {
    return contains(members, wanted.raftId());
  }

  private static boolean contains(List<Member> members, RaftPeerId raftId) {
    return members.stream().anyMatch(member -> member.raftId().equals(raftId));
  }

  /**
   * The next step on the way to {@code wanted}; {@code wanted} itself if it is the last.
   *
   * <p>Nobody votes for a candidate that it does not know, and a leader can fall when only some
   * know the new members. So each step adds fewer voters than it keeps, and voters that can still
   * vote leave after the new ones have come: whoever knows of a step is then known to the others.
   * New ones become learners before, if it takes several steps to add them, so that no voter is
   * added who may never come.
   *
   * @param answering says who can still vote
   */
  Members stepTowards(Members wanted, Predicate<Member> answering) {
    List<Member> added = without(wanted.voters, voters);
    List<Member> leaving = without(voters, wanted.voters);
    int kept = voters.size() - leaving.size();
    boolean canComeAtOnce =
        added.size() < voters.size() || (voters.size() == 1 && added.size() == 1);
    if (added.isEmpty()
        || (leaving.isEmpty() && canComeAtOnce)
        || (leaving.stream().noneMatch(answering) && added.size() < kept)) {
      return wanted;
    }
    List<Member> unknown = without(added, learners);
    if (!canComeAtOnce && !unknown.isEmpty()) {
      return new Members(voters, join(learners, unknown));
    }
    List<Member> next = added.subList(0, Math.min(added.size(), Math.max(1, voters.size() - 1)));
    return new Members(join(voters, next), without(learners, next));
  }

  private static List<Member> without(List<Member> members, List<Member> others) {
    return members.stream().filter(member -> !contains(others, member)).toList();
  }

  private static List<Member> join(List<Member> first, List<Member> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
