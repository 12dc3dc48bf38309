package dev.partita.replication.ratis;

import dev.partita.base.Internal;
import dev.partita.replication.AppendCallback;
import dev.partita.replication.LeadershipListener;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.replication.ReplicationLog;
import dev.partita.replication.RoundTurn;
import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Step;
import dev.partita.replication.ratis.lifecycle.ReplicaLifeCycle;
import dev.partita.replication.ratis.lifecycle.ReplicaState;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.StorageException;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.WritableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a group whose replicas lie on several nodes, as one of them sees it.
 *
 * <p>The epochs of entries are Raft's terms. An entry is applied, on this node as on all others,
 * when most nodes have it on disk. What became of an entry whose leader fell is decided by
 * applying: once this replica applies anything of a later term, the entry has been applied or never
 * will be.
 *
 * <p>The listener and most callbacks are called while nothing is applied, callbacks on the thread
 * that applies.
 */
public final class RatisLog implements ReplicationLog {
  /** The largest entry: a transaction of 4 MB with its images fits. */
  public static final int ENTRY_BYTES_MAX = 16 << 20;

  private static final Logger LOGGER = LoggerFactory.getLogger(RatisLog.class);

  private static final long REPLAY_NANOS_MAX = 10_000_000_000L;
  private static final long REPLAY_POLL_NANOS = 1_000_000;

  /** An entry takes some milliseconds of processor time on the nodes together. */
  private static final long GATHERING_NANOS = 5_000_000;

  private final NodeParts node;
  private final int groupId;
  private final Replica replica;
  private final Leadership leadership;
  private final Freshness freshness;
  private final RaftSeat seat;
  private final EntryPipeline entries;
  private final FollowerWatch followerWatch;
  private final LeaderWatch leaderWatch;
  private final SpaceWatch spaceWatch;
  private final RoundLimit.Turn turn;
  private final CommitNotifier commits;
  private final StoreCopies copies;
  private final LogUpkeep upkeep;
  private final Repair repair;
  private final Scrub scrub;
  private final ReplicaComparison comparison;
  private final Attendance attendance;
  private final Runnable closing;

  private final ReplicaLifeCycle lifeCycle;
  private volatile boolean hasCloseFailed;

  RatisLog(NodeParts node, int groupId, ReplicaStore store, RaftSeat seat, Runnable closing) {
    this.node = node;
    this.groupId = groupId;
    this.replica = store.replica();
    this.seat = seat;
    this.closing = closing;
    this.lifeCycle =
        new ReplicaLifeCycle(
            ReplicaState.initial(Divergence.load(node, groupId)), this::actOnFault);
    this.attendance = new Attendance(node, groupId, seat, lifeCycle, this);
    this.repair = new Repair(node, groupId, store, seat, lifeCycle, this);
    this.leadership = new Leadership(node, groupId, replica, this::isFenced);
    this.entries = new EntryPipeline(node, groupId, replica, this);
    this.copies = new StoreCopies(node, replica, node.path("copies", groupId));
    this.upkeep = new LogUpkeep(node, groupId, replica, seat, copies, this);
    this.scrub = new Scrub(node, groupId, replica, seat, this);
    this.comparison = new ReplicaComparison(node, groupId, replica, this);
    this.freshness =
        new Freshness(
            node.settings().electionMillis(),
            node.random().nextLong(),
            node.clock().monotonicNanos());
    this.followerWatch = new FollowerWatch(node, groupId, replica, seat, this, freshness);
    this.leaderWatch = new LeaderWatch(node, this, freshness);
    this.spaceWatch = new SpaceWatch(node, this);
    this.turn = node.rounds().newTurn();
    this.commits = new CommitNotifier(node, leadership, turn);
  }

  /** Starts the replica and replays its committed entries, or fences it. */
  void open(@Nullable Fault storeFault) {
    if (storeFault != null) {
      repair.fence(storeFault, true);
    }

    if (isFenced()) {
      actOnFault();
      return;
    }
    boolean isDamaged = replica.store().statistics().damagedFiles() > 0;
    attendance.take();
    if (isDamaged && !isOnlyReplica()) {
      repair.fence(Fault.ofStore("a data file in " + repair.storeDirectory() + " is damaged"));
    }
    long committed = seat.record().committed();
    long start = node.clock().monotonicNanos();
    while (!isFenced()
        && replica.applied().getIndex() < committed
        && node.clock().monotonicNanos() - start < REPLAY_NANOS_MAX) {
      LockSupport.parkNanos(REPLAY_POLL_NANOS);
    }
  }

  private void actOnFault() {
    leadership.changed();
    repair.start();
  }

  @Override
  public void start(LeadershipListener reported) {
    leadership.start(reported);
  }

  /** The group's store; another one once the listener has heard that it was replaced. */
  public KeyValueStore store() {
    return replica.store();
  }

  /** Whether this node leads the group, as far as it knows. */
  public boolean leads() {
    return leadership.term() != 0;
  }

  /**
   * As {@link ReplicationLog#holdsLease}. A group that is not read has no lease: the first read
   * finds none, and has one fetched that is there one round trip later.
   */
  @Override
  public boolean holdsLease() {
    return leadership.holdsLease();
  }

  @Override
  public boolean awaitLease() {
    return leadership.awaitLease();
  }

  @Override
  public @Nullable CompletableFuture<Boolean> leaseRenewal() {
    return leadership.leaseRenewal();
  }

  @Override
  public LogPosition position() {
    return replica.position();
  }

  @Override
  public int entryBytesMax() {
    return ENTRY_BYTES_MAX;
  }

  @Override
  public long gatheringNanos() {
    return GATHERING_NANOS;
  }

  @Internal
  @Override
  public RoundTurn roundTurn() {
    return turn;
  }

  @Override
  public boolean isShortOfSpace() {
    return node.diskSpace().isLow() || spaceWatch.isQuorumShort();
  }

  /** The names of the cluster's nodes whose disks are known to be full, including this node. */
  public Set<String> fullDisks() {
    return node.fullDisks().nodes();
  }

  /** Whether this replica has stopped following its group until the disk has space. */
  public boolean isWaitingForSpace() {
    return lifeCycle.state().isWaitingForSpace() || entries.isWaitingForSpace();
  }

  @Override
  public void append(LogEntry entry, AppendCallback callback) {
    entries.append(null, entry, callback);
  }

  @Internal
  @Override
  public void appendAfter(LogPosition previous, LogEntry entry, AppendCallback callback) {
    entries.append(previous, entry, callback);
  }

  @Internal
  @Override
  public long networkNanos() {
    return leaderWatch.quorumRoundTripNanos();
  }

  /** Creates the callbacks for one run of the group in Ratis. */
  GroupStateMachine newStateMachine() {
    return new GroupStateMachine(
        this, replica, entries, seat.record(), leaderWatch, commits, freshness);
  }

  /** Ratis begins with the group. */
  void begin(RaftServer.Division division) {
    seat.begin(division);
    leadership.begin(new RaftMember(division, new RollbackGuard(node, groupId, division)));
  }

  long presentTerm() {
    RaftMember present = leadership.member();
    return present == null ? 0 : present.term();
  }

  Leadership leadership() {
    return leadership;
  }

  /** Another replica asks for a copy of the store, or whether it still belongs to the group. */
  ByteString answer(ByteString request) throws IOException {
    var segments = new SegmentRequests(replica, seat.purged(), node.logDirectory(groupId));
    return new ReplicaRequests(this, replica, scrub, copies, segments).answer(request);
  }

  /**
   * Goes on with {@code store}.
   *
   * @param makeCurrent has the next start find it
   * @return the store before, which readers may still use
   * @throws StoreClosedException if the log is closed; it then stays with the store that it has
   */
  WritableStore replace(WritableStore store, Runnable makeCurrent) {
    replica.applying.lock();
    try {
      if (isClosed()) {
        throw new StoreClosedException("group " + groupId + " is closed");
      }
      WritableStore before = replica.store();
      makeCurrent.run();
      freshness.reset(node.clock().monotonicNanos());
      replica.replace(store);
      comparison.service().replaced();
      // The snapshot may contain it.
      entries.abandon();
      leadership.replaced(store);
      return before;
    } finally {
      replica.applying.unlock();
      copies.close(); // They may hold data that was set aside.
    }
  }

  boolean isClosed() {
    return lifeCycle.state() instanceof ReplicaState.Ended ended && ended.isClosed();
  }

  Attendance attendance() {
    return attendance;
  }

  Repair repair() {
    return repair;
  }

  ReplicaComparison comparison() {
    return comparison;
  }

  SpaceWatch spaceWatch() {
    return spaceWatch;
  }

  FollowerWatch followerWatch() {
    return followerWatch;
  }

  boolean isRunning() {
    return lifeCycle.state().mayVote();
  }

  boolean isFenced() {
    return repair.fault() != null;
  }

  boolean isOnlyReplica() {
    Members members = members();
    return members.voters().size() == 1 && members.hasVoter(node.self());
  }

  /**
   * Fences the replica if {@code directory} holds its current store. The only replica of a group
   * keeps serving its undamaged data instead, as a single server does.
   *
   * @return whether the damage will be repaired
   */
  boolean storeDamaged(Path directory, DamagedFileException damage) {
    boolean isRepairable = !isOnlyReplica();
    if (isRepairable && directory.equals(repair.storeDirectory())) {
      repair.fence(Fault.ofStore(String.valueOf(damage.getMessage())));
    }
    return isRepairable;
  }

  /** A write to the store failed: repairs damage, and halts the node after any other failure. */
  void storeFailed(String message, RuntimeException failure) {
    if (!(failure instanceof DamagedFileException damage
        && storeDamaged(repair.storeDirectory(), damage))) {
      node.fatalErrorHandler().fatal(message, failure);
    }
  }

  /** Verifies all files now. Returns the damage found, whose repair has started; null if none. */
  public @Nullable String scrub() {
    return scrub.runNow();
  }

  Scrub scrubber() {
    return scrub;
  }

  /** The current state of this replica. Does not block. */
  public ReplicaHealth health() {
    return ReplicaHealth.of(this, seat, replica, node.self());
  }

  /** Whether this replica may hold data that no other replica has. */
  public Divergence divergence() {
    return repair.divergence();
  }

  /** On the leader: whether a voter has recently been much slower than the others. */
  public boolean isSlow(Member voter) {
    return leaderWatch.isSlow(voter);
  }

  /** Has this replica discard its log, because another one will {@link #continueAlone}. */
  public void abandonLog() throws IOException {
    repair.abandonLog();
  }

  /**
   * Makes this replica the only voter, without consensus. Entries that only other replicas hold are
   * lost. Use it only after a quorum is permanently lost.
   *
   * @throws IOException if the replica is not intact
   */
  public void continueAlone() throws IOException {
    repair.continueAlone();
  }

  @Override
  public long millisBehind() {
    return isFenced()
        ? Freshness.UNKNOWN_MILLIS
        : freshness.millisBehind(node.clock().monotonicNanos());
  }

  /** Notices what never comes. {@code isCareDue} now and then, for what takes a leader longer. */
  void tick(long nowNanos, boolean isCareDue) {
    entries.tick(nowNanos);
    leadership.tick(nowNanos);
    RaftMember member = leadership.member();
    attendance.tick();
    if (member != null && isRunning() && !member.isClosed()) {
      leaderWatch.tick(member, nowNanos, isCareDue);
      spaceWatch.tick(member, nowNanos);
      followerWatch.tick(member, nowNanos);
      SegmentCache.evictIfLagging(member.division);
      if (isCareDue || !member.leads()) {
        member.tend();
      }
    }
    upkeep.tick(nowNanos);
    repair.tick(nowNanos);
    comparison.tick(nowNanos);
  }

  /**
   * The members of the group, as far as this one knows; while they change, the next ones. None if
   * the replica was never one.
   */
  public Members members() {
    RaftMember present = leadership.member();
    return present == null ? new Members(List.of(), List.of()) : present.members();
  }

  /**
   * Gives the group other members; this node must lead it and go on as a voter. Nodes that are new
   * must have {@linkplain RatisNode#open opened} the group without members; those that go can
   * {@linkplain #isRemoved find that out}.
   *
   * <p>A new member counts once it has caught up, for which it may have to copy the store: this can
   * take hours, and until then the group works as before and takes no other change. If a new member
   * does not answer for 3 election timeouts (of the longest kind), the change fails. Then, and
   * whenever it fails, the same call can be made again, by whoever leads. The group has the members
   * before or the new ones then, or is on its way: voters are added and removed one at a time, and
   * new ones may be learners first.
   *
   * <p>{@link Peers} overrides the address with which a member was added.
   *
   * @param voters take part in elections and majorities
   * @param learners only follow; can become voters later, and voters learners
   * @return done when the change is; fails with a {@link StorageException} that says why not
   * @throws IllegalArgumentException if a member is there twice
   */
  public CompletableFuture<@Nullable Void> changeMembers(
      List<Member> voters, List<Member> learners) {
    return MemberChange.begin(node, groupId, leadership, new Members(voters, learners));
  }

  /**
   * Asks whether the group has removed this replica, or never took it in: to be asked by a node
   * that is not to have one. If so, the replica takes part in nothing any more, and {@link
   * RatisNode#remove} may delete it: no other way is safe, as a member that forgets what it has
   * promised can cost the group entries. Waits for up to 10 seconds if nobody answers.
   *
   * @param others nodes that may lead the group now, if they are known; the voters that this
   *     replica knows of are asked too
   * @return false also if nobody knows
   */
  public boolean isRemoved(List<Member> others) {
    return attendance.isRemoved(attendance.otherNodes(others));
  }

  /**
   * Hands the leadership of this node over to another voter that has caught up. Nothing can be
   * written or read meanwhile, mostly for some tens of milliseconds.
   *
   * @return whether {@code next} leads now; each step waits at most 1.5 s. If it is false, this
   *     node may have led on, or anybody may lead next
   */
  public CompletableFuture<Boolean> handOver(Member next) {
    return CompletableFuture.supplyAsync(
        () -> newHandOver().run(next, "the placement requires it"), Thread::startVirtualThread);
  }

  HandOver newHandOver() {
    return new HandOver(node, groupId, leadership, entries::hasEntryInFlight);
  }

  @Override
  public void close() {
    if (isClosed() && !hasCloseFailed) {
      return;
    }
    hasCloseFailed = false;
    entries.drain();
    replica.applying.lock();
    try {
      // No store is replaced any more.
      lifeCycle.apply(Step.CLOSE);
      leadership.close();
    } finally {
      replica.applying.unlock();
    }
    comparison.close();
    seat.purged().close();
    try {
      attendance.close();
    } catch (StorageException failed) {
      hasCloseFailed = true;
      throw failed;
    } finally {
      repair.close();
    }
    closing.run();
    copies.close();
    entries.abandon();
    try {
      seat.record().close();
    } catch (IOException failed) {
      LOGGER.warn("group {}: failed to close the replica record: {}", groupId, failed.toString());
    }
  }
}
