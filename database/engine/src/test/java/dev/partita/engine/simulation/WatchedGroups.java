package dev.partita.engine.simulation;

import dev.partita.base.NodeId;
import dev.partita.engine.group.CachedItem;
import dev.partita.engine.group.ChangesPart;
import dev.partita.engine.group.ExpiryCursor;
import dev.partita.engine.group.Group;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.KeysPart;
import dev.partita.engine.group.ObservedItem;
import dev.partita.engine.group.PagePart;
import dev.partita.engine.group.PageRequest;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.PlacedKey;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.VersionsPart;
import dev.partita.storage.format.KeyRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A view of groups that passes their commands to a test, which submits them. */
final class WatchedGroups extends Groups {
  private final Groups groups;
  private final BiConsumer<ReplicationGroupId, GroupCommand> commands;

  WatchedGroups(Groups groups, BiConsumer<ReplicationGroupId, GroupCommand> commands) {
    super(groups.count(), List.of());
    this.groups = groups;
    this.commands = commands;
  }

  @Override
  public Group find(ReplicationGroupId id) {
    return new Watched(groups.find(id), commands);
  }

  @Override
  public Group near(ReplicationGroupId id) {
    return groups.near(id);
  }

  @Override
  public @Nullable ReplicationGroup here(ReplicationGroupId id) {
    return groups.here(id);
  }

  @Override
  public List<NodeId> elsewhere(ReplicationGroupId id) {
    return groups.elsewhere(id);
  }

  @Override
  public boolean isReplicated() {
    return groups.isReplicated();
  }

  @Override
  public List<ReplicationGroup> all() {
    return groups.all();
  }

  private record Watched(Group group, BiConsumer<ReplicationGroupId, GroupCommand> commands)
      implements Group {
    @Override
    public ReplicationGroupId id() {
      return group.id();
    }

    @Override
    public void submit(GroupCommand command) {
      commands.accept(id(), command);
    }

    @Override
    public CachedItem readCached(PartitionId partition, byte[] key, boolean consistent) {
      return group.readCached(partition, key, consistent);
    }

    @Override
    public CompletableFuture<List<@Nullable StoredItem>> read(
        List<PlacedKey> keys, boolean consistent) {
      return group.read(keys, consistent);
    }

    @Override
    public CompletableFuture<List<ObservedItem>> observe(List<PlacedKey> keys, boolean withItems) {
      return group.observe(keys, withItems);
    }

    @Override
    public CompletableFuture<PagePart> read(PageRequest request) {
      return group.read(request);
    }

    @Override
    public CompletableFuture<List<@Nullable PartitionFigures>> figures(
        List<PartitionId> partitions, boolean consistent) {
      return group.figures(partitions, consistent);
    }

    @Override
    public CompletableFuture<ChangesPart> readChanges(
        PartitionId partition, long firstSequence, int recordsMax, long bytesMax) {
      return group.readChanges(partition, firstSequence, recordsMax, bytesMax);
    }

    @Override
    public CompletableFuture<ExpiryCursor.Page> readExpiring(
        PartitionId partition, long firstSecond, long lastSecond, int itemsMax) {
      return group.readExpiring(partition, firstSecond, lastSecond, itemsMax);
    }

    @Override
    public CompletableFuture<KeysPart> readKeys(
        PartitionId partition, KeyRange range, int itemsMax, long bytesMax) {
      return group.readKeys(partition, range, itemsMax, bytesMax);
    }

    @Override
    public CompletableFuture<VersionsPart> readVersions(
        PartitionId partition, KeyRange range, long bytesMax) {
      return group.readVersions(partition, range, bytesMax);
    }
  }
}
