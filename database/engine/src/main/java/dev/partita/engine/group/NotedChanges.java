package dev.partita.engine.group;

import dev.partita.engine.group.GroupCommand.ApplyIndexRows;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Notes which partitions have changed, and forwards every call. */
record NotedChanges(Set<PartitionId> changed, Set<IntConsumer> watchers, ChangeListener next)
    implements ChangeListener {
  @Override
  public void recorded(PartitionDescriptor partition) {
    changed.add(partition.id());
    next.recorded(partition);
    if (partition.schema().isReplicated()
        || !partition.schema().changes().subscriptions().isEmpty()) {
      watchers.forEach(watcher -> watcher.accept(partition.tableId()));
    }
  }

  @Override
  public boolean holdsAnswers(PartitionDescriptor partition) {
    return next.holdsAnswers(partition);
  }

  @Override
  public boolean exemptsClients(PartitionDescriptor partition) {
    return next.exemptsClients(partition);
  }

  @Override
  public boolean writesIndexRows(PartitionDescriptor partition) {
    return next.writesIndexRows(partition);
  }

  @Override
  public @Nullable List<ApplyIndexRows> indexRows(
      PartitionDescriptor partition, List<LoggedChange> changes) {
    return next.indexRows(partition, changes);
  }
}
