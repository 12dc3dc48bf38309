package dev.partita.replication.ratis;

import dev.partita.replication.ratis.integrity.Fault;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * The state of one replica.
 *
 * @param previousVoters the outgoing voters of a joint configuration; otherwise empty
 * @param lastTerm the term of the last entry in its log
 * @param lastIndex the index of that entry; -1 if it has none, or is fenced
 * @param acknowledged the highest index that it is known to have had on disk
 * @param fault why it is fenced: it neither votes, leads nor serves reads. Null if it is not
 * @param sufficientIndex if fenced: the index that another replica must have applied to rebuild it
 *     without a quorum; otherwise, or if none suffices, the maximum
 * @param isRepairBlocked whether its repair finds no source
 * @param repairs how often it was rebuilt since the node started
 * @param comparisonAgeMillis the time since it was last compared with all other replicas
 */
public record ReplicaHealth(
    boolean leads,
    boolean hasLeader,
    boolean votes,
    Members members,
    List<Member> previousVoters,
    long millisBehind,
    long lastTerm,
    long lastIndex,
    long acknowledged,
    @Nullable String fault,
    long appliedIndex,
    long sufficientIndex,
    boolean isRepairBlocked,
    long repairs,
    long comparisonAgeMillis) {

  /** The state of a replica that was just compared. */
  public ReplicaHealth(
      boolean leads,
      boolean hasLeader,
      boolean votes,
      Members members,
      List<Member> previousVoters,
      long millisBehind,
      long lastTerm,
      long lastIndex,
      long acknowledged,
      @Nullable String fault,
      long appliedIndex,
      long sufficientIndex,
      boolean isRepairBlocked,
      long repairs) {
    this(
        leads,
        hasLeader,
        votes,
        members,
        previousVoters,
        millisBehind,
        lastTerm,
        lastIndex,
        acknowledged,
        fault,
        appliedIndex,
        sufficientIndex,
        isRepairBlocked,
        repairs,
        0);
  }

  static ReplicaHealth of(RatisLog log, RaftSeat seat, Replica replica, Member self) {
    Repair repair = log.repair();
    Leadership leadership = log.leadership();
    Fault fault = repair.fault();
    RaftMember member = leadership.member();
    TermIndex last = fault != null || member == null ? TermIndex.INITIAL_VALUE : member.lastEntry();
    return new ReplicaHealth(
        log.leads(),
        log.leads() || leadership.followsLeader(),
        fault == null && log.isRunning() && log.members().hasVoter(self),
        log.members(),
        member == null ? List.of() : member.previousVoters(),
        log.millisBehind(),
        last.getTerm(),
        last.getIndex(),
        seat.record().acknowledged(),
        fault == null ? null : fault.reason(),
        replica.applied().getIndex(),
        repair.sufficientIndex(),
        repair.isBlocked(),
        repair.repairs(),
        log.comparison().ageMillis());
  }
}
