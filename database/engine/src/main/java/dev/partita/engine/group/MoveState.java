package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.storage.WriteSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The unfinished moves into and out of a group. For the group's writer only. */
final class MoveState {
  /** By child. Stored. */
  final Map<PartitionId, IncomingPartition> incoming = new HashMap<>();

  /** The partitions that are sealed and not yet cleared, by parent. Stored. */
  final Map<PartitionId, Handover> sealed = new HashMap<>();

  /** By parent. They end with the leadership. */
  final Map<PartitionId, ExportSession> sessions = new HashMap<>();

  /** Where the deletion of shared expiry marks continues, by parent. */
  final Map<PartitionId, Bytes> clearedBefore = new HashMap<>();

  /** Tells the sessions of an entry that was applied. */
  void applied(WriteSet writeSet) {
    sessions.values().forEach(writeSet::forEach);
  }

  /** The ranges that hold records although no partition serves them. */
  Stream<PartitionDescriptor> unserved() {
    return Stream.concat(
        incoming.values().stream().map(IncomingPartition::descriptor),
        sealed.values().stream().map(handover -> handover.parent));
  }
}
