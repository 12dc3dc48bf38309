package dev.partita.engine.cluster;

import dev.partita.engine.group.CachedItem;
import dev.partita.engine.group.ChangesPart;
import dev.partita.engine.group.ExpiryCursor;
import dev.partita.engine.group.Group;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.KeysPart;
import dev.partita.engine.group.ObservedItem;
import dev.partita.engine.group.PagePart;
import dev.partita.engine.group.PageRequest;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.PlacedKey;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.VersionsPart;
import dev.partita.engine.hedge.ReplicaSelector;
import dev.partita.storage.format.KeyRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A group on other nodes whose eventually consistent items and pages may come from any replica. */
record AnyReplica(RemoteGroup leader, ReplicaSelector selector) implements Group {
  @Override
  public ReplicationGroupId id() {
    return leader.id();
  }

  @Override
  public void submit(GroupCommand command) {
    leader.submit(command);
  }

  @Override
  public CachedItem readCached(PartitionId partition, byte[] key, boolean consistent) {
    return leader.readCached(partition, key, consistent);
  }

  @Override
  public CompletableFuture<List<@Nullable StoredItem>> read(
      List<PlacedKey> keys, boolean consistent) {
    CompletableFuture<List<@Nullable StoredItem>> read =
        consistent
            ? null
            : selector.read(
                id(),
                leader.responsiveReplicas(),
                node -> leader.readFrom(node, PeerMessage.READ, keys),
                node -> leader.readFrom(node, PeerMessage.HEDGED_READ, keys));
    return read == null ? leader.read(keys, consistent) : read;
  }

  @Override
  public CompletableFuture<List<ObservedItem>> observe(List<PlacedKey> keys, boolean withItems) {
    return leader.observe(keys, withItems);
  }

  @Override
  public CompletableFuture<PagePart> read(PageRequest request) {
    CompletableFuture<PagePart> read =
        request.consistent()
            ? null
            : selector.read(
                id(), leader.responsiveReplicas(), node -> leader.readFrom(node, request), null);
    return read == null ? leader.read(request) : read;
  }

  @Override
  public CompletableFuture<List<@Nullable PartitionFigures>> figures(
      List<PartitionId> partitions, boolean consistent) {
    return leader.figures(partitions, consistent);
  }

  @Override
  public CompletableFuture<ChangesPart> readChanges(
      PartitionId partition, long firstSequence, int recordsMax, long bytesMax) {
    return leader.readChanges(partition, firstSequence, recordsMax, bytesMax);
  }

  @Override
  public CompletableFuture<ExpiryCursor.Page> readExpiring(
      PartitionId partition, long firstSecond, long lastSecond, int itemsMax) {
    return leader.readExpiring(partition, firstSecond, lastSecond, itemsMax);
  }

  @Override
  public CompletableFuture<KeysPart> readKeys(
      PartitionId partition, KeyRange range, int itemsMax, long bytesMax) {
    return leader.readKeys(partition, range, itemsMax, bytesMax);
  }

  @Override
  public CompletableFuture<VersionsPart> readVersions(
      PartitionId partition, KeyRange range, long bytesMax) {
    return leader.readVersions(partition, range, bytesMax);
  }

  @Override
  public CompletableFuture<byte[]> search(int indexNumber, byte[] query) {
    return leader.search(indexNumber, query);
  }
}
