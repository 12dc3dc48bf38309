package dev.partita.replication.ratis;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.replication.ratis.integrity.LogCheck;
import dev.partita.replication.ratis.integrity.ReplicaRecord;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.StreamSupport;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ReplicationProgress;
import org.jspecify.annotations.Nullable;

/** Starts and stops one group in this node's Raft server. Callers serialize these operations. */
final class RaftSeat {
  private static final long REQUEST_SECONDS_MAX = 60;

  private final NodeParts node;
  private final RaftServer server;
  private final int groupId;
  private final List<Member> founders;
  private final Replica replica;
  private final ReplicaRecord record;
  private final ClientId client = ClientId.randomId();
  private long calls;
  private @Nullable Thread eviction;

  /** Null once the last log can no longer change its files. */
  private @Nullable LogWorker worker;

  private volatile boolean isTaken;

  RaftSeat(NodeParts node, RaftServer server, int groupId, List<Member> founders, Replica replica) {
    this.node = node;
    this.server = server;
    this.groupId = groupId;
    this.founders = List.copyOf(founders);
    this.replica = replica;
    this.record = new ReplicaRecord(node.path("replicas", groupId), node.logDirectory(groupId));
  }

  ReplicaRecord record() {
    return record;
  }

  List<Member> founders() {
    return founders;
  }

  boolean isTaken() {
    return isTaken;
  }

  /** Whether there is room for what an election writes: Ratis does not survive a full disk then. */
  boolean hasRoom() {
    return RaftFiles.hasRoom(node.settings().logDirectory());
  }

  /** Checks the log against the current store. */
  LogCheck check() {
    return LogCheck.run(node.logDirectory(groupId), record, replica.flushed());
  }

  /**
   * Verifies the replica's files and starts the group, unless it is running.
   *
   * @return why it must not start; null if it did
   * @throws StorageException if starting failed and can be retried
   */
  @Nullable Fault take() {
    if (isTaken) {
      return null;
    }
    leave(); // An earlier stop may be incomplete.
    LogCheck check = check();
    if (check.fault() != null) {
      return check.fault();
    }
    RaftGroup group =
        RaftGroup.valueOf(node.raftId(groupId), founders.stream().map(Member::toPeer).toList());
    try {
      if (isInServer()) {
        // An earlier request timed out and then succeeded.
        remove();
        throw new IOException("an earlier start was still running");
      }
      check.prepare();
      long lastClosed = SegmentCache.lastClosedIndex(node.logDirectory(groupId));
      send(GroupManagementRequest.newAdd(client, server.getId(), ++calls, group, false));
      RaftServer.Division division = server.getDivision(group.getGroupId());
      worker = LogWorker.install(division);
      SegmentCache.allowEviction(division.getRaftLog(), lastClosed);
      eviction = SegmentCache.takeEvictionThread(division.getRaftLog());
      // Ratis forgets the commit index, and would apply nothing until a leader is elected.
      ReplicationProgress.restoreCommitIndex(division, record.committed());
    } catch (IOException failed) {
      throw new StorageException(
          "failed to open the log of group " + groupId + ": " + failed.getMessage(), failed);
    }
    isTaken = true;
    return null;
  }

  /**
   * Stops the group, if it is running. Its log stays on disk.
   *
   * @throws StorageException if the log may still be written; the caller must not touch its files
   */
  void leave() {
    isTaken = false;
    LogWorker last = worker;
    if (last != null) {
      try {
        if (isInServer()) {
          remove();
        }
        last.requireEnded();
      } catch (IOException failed) {
        throw new StorageException(
            "failed to close the log of group " + groupId + ": " + failed.getMessage(), failed);
      }
      worker = null;
    }
  }

  private boolean isInServer() {
    return StreamSupport.stream(server.getGroupIds().spliterator(), false)
        .anyMatch(node.raftId(groupId)::equals);
  }

  private void remove() throws IOException {
    if (eviction != null) {
      eviction.interrupt();
      eviction = null;
    }
    send(
        GroupManagementRequest.newRemove(
            client, server.getId(), ++calls, node.raftId(groupId), false, false));
  }

  private void send(GroupManagementRequest request) throws IOException {
    try {
      RaftClientReply reply =
          server.groupManagementAsync(request).get(REQUEST_SECONDS_MAX, TimeUnit.SECONDS);
      if (!reply.isSuccess()) {
        throw new IOException(reply.getException());
      }
    } catch (ExecutionException | TimeoutException failed) {
      throw new IOException(rootOf(failed).toString(), failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    }
  }

  static Throwable rootOf(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }
}
