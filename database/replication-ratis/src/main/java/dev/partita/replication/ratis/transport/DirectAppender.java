package dev.partita.replication.ratis.transport;

import dev.partita.base.retry.Backoff;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ReplicationProgress;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Sends the entries of a follower that has caught up over a {@link DirectLink}, one request at a
 * time, from the thread that appended them or received the last reply. Everything else stays with
 * the gRPC thread: heartbeats, catching up, large entries, snapshots and every kind of failure.
 *
 * <p>While processors are scarce, a follower whose reply was not needed for the quorum pauses, and
 * then gets several entries with one request and one fsync.
 *
 * <p>The follower's indexes change only after a success, so the gRPC thread can always take over
 * and send the same entries again. Takes no lock, because Ratis calls it under its own.
 */
final class DirectAppender extends OnDemandAppender {
  /** The cost of gRPC hardly matters for more, and the link also carries clients' requests. */
  private static final int REQUEST_BYTES_MAX = 256 << 10;

  /** Older entries may have to be read from the disk. */
  private static final int LAG_MAX = 64;

  /** How long gRPC is used after consecutive failures, as with a follower of an older version. */
  private static final Backoff PAUSE = new Backoff(250, 30_000);

  /** Who may send entries. Only the gRPC thread leaves {@link #STREAM}. */
  private enum Mode {
    STREAM,
    IDLE,
    /** Also during the pause after a reply. */
    IN_FLIGHT
  }

  private final DirectLink link;
  private final AtomicReference<Mode> mode = new AtomicReference<>(Mode.STREAM);

  private volatile @Nullable Timestamp lastResponse;

  // Used by whoever may send; the changes of the mode publish them.
  private int failures;
  private Timestamp pausedUntil = Timestamp.currentTime();

  DirectAppender(
      RaftServer.Division division, LeaderState leader, FollowerInfo follower, DirectLink link) {
    super(division, leader, follower);
    this.link = link;
  }

  boolean wasLastResponseDirect() {
    return getFollower().getLastRpcResponseTime().equals(lastResponse);
  }

  @Override
  public boolean hasAppendEntries() {
    return mode.get() == Mode.STREAM && super.hasAppendEntries();
  }

  /** Called by the gRPC thread, which sends the result. */
  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    if (mode.get() != Mode.STREAM) {
      return heartbeat || shouldSendAppendEntries()
          ? super.newAppendEntriesRequest(callId, /* heartbeat= */ true)
          : null;
    }
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
    if (request == null
        || request.getEntriesCount() == 0
        || pausedUntil.compareTo(Timestamp.currentTime()) > 0
        || !isCaughtUp()
        || !fits(request)) {
      return request;
    }
    mode.set(Mode.IN_FLIGHT);
    send(request);
    return null;
  }

  /** Called by the gRPC thread before it waits, so also after each heartbeat. */
  @Override
  public long getWaitTimeMs() {
    sendIfIdle();
    return super.getWaitTimeMs();
  }

  @Override
  public void notifyLogAppender() {
    sendIfIdle();
    super.notifyLogAppender();
  }

  private boolean isCaughtUp() {
    long match = getFollower().getMatchIndex();
    return match >= 0
        && getFollower().getNextIndex() == match + 1
        && getRaftLog().getNextIndex() - match <= LAG_MAX
        && !hasPendingDataRequests()
        && !getLeaderState().isFollowerBootstrapping(getFollower());
  }

  private static boolean fits(AppendEntriesRequestProto request) {
    return request.getSerializedSize() <= REQUEST_BYTES_MAX;
  }

  private void sendIfIdle() {
    try {
      // A heartbeat that is due goes first: Ratis would put no entries into a request.
      while (mode.get() == Mode.IDLE && super.hasAppendEntries() && getHeartbeatWaitTimeMs() > 0) {
        if (mode.compareAndSet(Mode.IDLE, Mode.IN_FLIGHT)) {
          sendNext();
        }
      }
    } catch (IllegalStateException _) {
      // The log was closed, which also ends the gRPC thread.
    }
  }

  private void sendNext() {
    Mode next = Mode.STREAM;
    try {
      if (isCaughtUp() && !super.hasAppendEntries()) {
        next = Mode.IDLE; // Another thread has sent them.
      } else if (isCaughtUp()) {
        AppendEntriesRequestProto request =
            super.newAppendEntriesRequest(0, /* heartbeat= */ false);
        if (request != null && request.getEntriesCount() > 0 && fits(request)) {
          send(request);
          return;
        }
      }
    } catch (RaftLogIOException | RuntimeException failed) {
      LOG.debug("{} failed to read entries; retrying on gRPC", this, failed);
    }
    mode.set(next);
    if (next == Mode.STREAM) {
      getEventAwaitForSignal().signal();
    }
  }

  private void send(AppendEntriesRequestProto request) {
    // Checked after the entries were read: once deposed, the log may hold another leader's.
    if (!isRunning()) {
      mode.set(Mode.STREAM);
      return;
    }
    long last = request.getEntries(request.getEntriesCount() - 1).getIndex();
    Timestamp sent = Timestamp.currentTime();
    getFollower().updateLastRpcSendTime(/* isHeartbeat= */ false);
    link.send(
        getFollowerId(),
        request,
        reply -> {
          if (reply != null
              && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS
              && reply.getMatchIndex() == last) {
            succeeded(reply, sent);
          } else {
            pausedUntil = Timestamp.currentTime().addTimeMs(PAUSE.delayMillis(failures));
            failures = Math.max(failures, failures + 1);
            mode.set(Mode.STREAM);
          }
          notifyLogAppender();
        });
  }

  private void succeeded(AppendEntriesReplyProto reply, Timestamp sent) {
    FollowerInfo follower = getFollower();
    follower.updateLastRespondedAppendEntriesSendTime(sent);
    follower.updateLastRpcResponseTime();
    lastResponse = follower.getLastRpcResponseTime();
    // Decided before this follower counts, so that two never pause for each other.
    boolean pauses = link.isUnderPressure() && hasQuorumWithoutFollower(reply.getMatchIndex());
    boolean hasAdvanced = follower.updateMatchIndex(reply.getMatchIndex());
    follower.updateNextIndex(reply.getMatchIndex() + 1);
    failures = 0;
    if (pauses) {
      link.afterPause(this::resume);
    } else {
      mode.set(Mode.IDLE);
    }
    if (hasAdvanced) {
      getLeaderState().onFollowerSuccessAppendEntries(follower);
    }
    getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
  }

  private boolean hasQuorumWithoutFollower(long index) {
    List<RaftPeerId> ahead = new ArrayList<>();
    for (LogAppender other : ReplicationProgress.appenders(getServer())) {
      if (!other.equals(this) && other.getFollower().getMatchIndex() >= index) {
        ahead.add(other.getFollowerId());
      }
    }
    return ReplicationProgress.isQuorum(getServer(), ahead);
  }

  private void resume() {
    mode.set(Mode.IDLE);
    notifyLogAppender();
  }
}
