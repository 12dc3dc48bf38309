package dev.partita.replication.ratis.lifecycle;

import dev.partita.replication.ratis.integrity.Fault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Something that can change a {@link ReplicaState}. */
public sealed interface ReplicaEvent {
  /** Events without data. */
  enum Step implements ReplicaEvent {
    /** The replica is about to verify its files and enter the Raft server. */
    START,
    STARTED,
    /** The replica is about to leave the Raft server, or has failed to start. */
    STOP,
    /** The log could not be written for lack of space. */
    DISK_FULL,
    /** A comparison has found the whole store equal to those of a majority. */
    CONFIRMED,
    /** A leader has confirmed that the stopped replica is no member. */
    REMOVE,
    CLOSE
  }

  /**
   * The replica's files cannot be trusted.
   *
   * @param isStopped whether they failed the verification before a start
   */
  record Damaged(Fault fault, boolean isStopped) implements ReplicaEvent {}

  /** The replica has left the Raft server because of {@code fault}, and recorded that. */
  record Withdrawn(Fault fault) implements ReplicaEvent {}

  /** A comparison or a conflict has found a difference. It never overrides a halt or a rebuild. */
  record Differs(Diverged finding) implements ReplicaEvent {}

  /** The operator requests a rebuild from {@code sources}; from any node if there are none. */
  record Rebuild(List<String> sources) implements ReplicaEvent {}

  /** A forced recovery continues the group without this replica's log. */
  record Abandon(String reason) implements ReplicaEvent {}

  /**
   * A snapshot has replaced the store to which {@code resolved} applied.
   *
   * @param inherited the dispute of the snapshot's source, if it has one
   */
  record Replaced(Diverged resolved, @Nullable Diverged inherited) implements ReplicaEvent {}

  /** A snapshot that was fetched because of {@code fault} is durably installed. */
  record Repaired(Fault fault) implements ReplicaEvent {}
}
