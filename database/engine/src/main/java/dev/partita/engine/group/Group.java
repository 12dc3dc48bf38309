package dev.partita.engine.group;

import dev.partita.storage.format.KeyRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A replication group as requests see it, whether its leader is here or on another node. What runs
 * beside the leader, such as a background task, has the {@link ReplicationGroup} itself.
 *
 * <p>Reads of a group that is here may touch the disk: they are done when the method returns. Those
 * of another node come later, on a thread that must not block. A read fails with {@link
 * WrongPartitionException}, {@link NotLeadingException}, {@link UnreachableException}, or with the
 * damage that it met.
 */
public interface Group {

  /** The group's name. */
  ReplicationGroupId id();

  /**
   * Hands a command to the writer of the group's leader. Never blocks. The command's callback gets
   * the outcome, exactly once: {@link Outcome.NotLeader} if no leader has seen the command or ever
   * will, {@link Outcome.Unknown} if its answer does not come in time.
   */
  void submit(GroupCommand command);

  /**
   * Reads an item if that needs neither the disk nor another node.
   *
   * @param consistent whether it must be the present item
   */
  CachedItem readCached(PartitionId partition, byte[] key, boolean consistent);

  /**
   * Reads items, in their order.
   *
   * @param consistent whether they must be the present ones
   */
  CompletableFuture<List<@Nullable StoredItem>> read(List<PlacedKey> keys, boolean consistent);

  /**
   * Looks at items, so that a second look shows whether one was touched.
   *
   * @param withItems whether more than their sizes is needed
   */
  CompletableFuture<List<ObservedItem>> observe(List<PlacedKey> keys, boolean withItems);

  /** Reads a page. */
  CompletableFuture<PagePart> read(PageRequest request);

  /**
   * What is known of partitions, in their order; null for those that are not there.
   *
   * @param consistent whether it must be so now
   */
  CompletableFuture<List<@Nullable PartitionFigures>> figures(
      List<PartitionId> partitions, boolean consistent);

  /**
   * Reads the present change log of a partition from a sequence on, until {@code recordsMax}
   * records or {@code bytesMax} bytes are read or the log ends.
   */
  CompletableFuture<ChangesPart> readChanges(
      PartitionId partition, long firstSequence, int recordsMax, long bytesMax);

  /**
   * Items of a partition that expire at or after {@code firstSecond} and not after {@code
   * lastSecond}, the earliest first; see {@link ExpiryCursor#next}.
   */
  CompletableFuture<ExpiryCursor.Page> readExpiring(
      PartitionId partition, long firstSecond, long lastSecond, int itemsMax);

  /**
   * Reads the keys of the items that a range of a partition has now: at most {@code itemsMax}, and
   * until their items have {@code bytesMax} bytes.
   */
  CompletableFuture<KeysPart> readKeys(
      PartitionId partition, KeyRange range, int itemsMax, long bytesMax);

  /**
   * Reads the present items and tombstones of a range of a partition with their versions, without
   * metering, until {@code bytesMax} bytes are read or the range ends.
   */
  CompletableFuture<VersionsPart> readVersions(
      PartitionId partition, KeyRange range, long bytesMax);

  /**
   * Sends a query to the {@link RowSearcher} of the node that answers for this group. A replica of
   * this node is searched directly instead, so by default no partition is found.
   *
   * @param indexNumber the index that is searched
   */
  default CompletableFuture<byte[]> search(int indexNumber, byte[] query) {
    return CompletableFuture.failedFuture(new WrongPartitionException());
  }
}
