package dev.partita.engine.group;

import dev.partita.storage.format.KeyRange;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A group that was retired. It has no partitions, so whoever asks it must plan again. */
record RetiredGroup(ReplicationGroupId id) implements Group {

  private static <T> CompletableFuture<T> gone() {
    return CompletableFuture.failedFuture(new WrongPartitionException());
  }

  @Override
  public void submit(GroupCommand command) {
    GroupWriter.answer(command, new Outcome.WrongPartition());
  }

  @Override
  public CachedItem readCached(PartitionId partition, byte[] key, boolean consistent) {
    return CachedItem.ELSEWHERE;
  }

  @Override
  public CompletableFuture<List<@Nullable StoredItem>> read(
      List<PlacedKey> keys, boolean consistent) {
    return gone();
  }

  @Override
  public CompletableFuture<List<ObservedItem>> observe(List<PlacedKey> keys, boolean withItems) {
    return gone();
  }

  @Override
  public CompletableFuture<PagePart> read(PageRequest request) {
    return gone();
  }

  @Override
  public CompletableFuture<List<@Nullable PartitionFigures>> figures(
      List<PartitionId> partitions, boolean consistent) {
    List<@Nullable PartitionFigures> none = Collections.nCopies(partitions.size(), null);
    return CompletableFuture.completedFuture(none);
  }

  @Override
  public CompletableFuture<ChangesPart> readChanges(
      PartitionId partition, long firstSequence, int recordsMax, long bytesMax) {
    return gone();
  }

  @Override
  public CompletableFuture<ExpiryCursor.Page> readExpiring(
      PartitionId partition, long firstSecond, long lastSecond, int itemsMax) {
    return gone();
  }

  @Override
  public CompletableFuture<KeysPart> readKeys(
      PartitionId partition, KeyRange range, int itemsMax, long bytesMax) {
    return gone();
  }

  @Override
  public CompletableFuture<VersionsPart> readVersions(
      PartitionId partition, KeyRange range, long bytesMax) {
    return gone();
  }
}
