package dev.partita.engine.group;

import dev.partita.storage.ColumnFamily;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Bounds the marks of a global index partition, which gains a source with every split and move of
 * the table.
 *
 * <p>A source retires only after the indexes have all its changes, but a deposed leader may send
 * them again at any later time. So its mark is replaced by a fence: a source whose id is at or
 * below the fence and that has no mark is retired. The fence is stored as a mark, so splits and
 * moves of the index partition inherit it.
 */
final class RetiredSources {
  /** No partition has this id. The sequence of its mark is the fence. */
  private static final PartitionId FENCE = new PartitionId(0);

  private RetiredSources() {}

  /** Whether the index partition has all rows of a source and has dropped its mark. */
  static boolean contains(PartitionState index, PartitionId source) {
    return !index.indexMarks.containsKey(source) && source.value() <= fence(index);
  }

  private static long fence(PartitionState index) {
    IndexMark fence = index.indexMarks.get(FENCE);
    return fence == null ? 0 : fence.sequence();
  }

  static Outcome drop(GroupCommand.DropIndexMarks command, GroupState state, Batch batch) {
    PartitionState index = state.find(command.partition());
    if (index == null || index.descriptor.range().isEmpty()) {
      return new Outcome.WrongPartition();
    }
    Set<PartitionId> live = new HashSet<>(command.sources());
    long fence = live.stream().mapToLong(PartitionId::value).max().orElse(0);
    List<PartitionId> retired =
        index.indexMarks.keySet().stream()
            .filter(id -> !id.equals(FENCE) && id.value() <= fence && !live.contains(id))
            .toList();
    if (retired.isEmpty() || fence < fence(index)) {
      return new Outcome.Applied(null, null);
    }
    for (PartitionId source : command.sources()) {
      if (!index.indexMarks.containsKey(source) && !contains(index, source)) {
        batch.setIndexMark(index, source, IndexMark.NONE);
      }
    }
    batch.setIndexMark(index, FENCE, new IndexMark(0, fence));
    for (PartitionId source : retired) {
      batch.writeSet.delete(ColumnFamily.META, GroupKeys.indexMark(command.partition(), source));
    }
    batch.whenApplied(() -> retired.forEach(index.indexMarks::remove));
    return new Outcome.Applied(null, null);
  }
}
