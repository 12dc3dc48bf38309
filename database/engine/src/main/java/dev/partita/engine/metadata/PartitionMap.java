package dev.partita.engine.metadata;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.group.PartitionId;
import dev.partita.model.api.WarmThroughput;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a table or of a global index.
 *
 * @param tableId names the table or index in storage keys; never used again
 * @param partitions in the order of their keys; the first begins at hash 0
 * @param retired those that were replaced and whose change log may still be needed, ordered by id
 * @param split a partition that is being replaced by two; null if none is
 * @param moves the unfinished moves to other groups, ordered by child
 */
public record PartitionMap(
    int tableId,
    List<PartitionPlacement> partitions,
    List<RetiredPartition> retired,
    @Nullable PartitionSplit split,
    List<PartitionMove> moves) {
  /** A map without moves. */
  public PartitionMap(
      int tableId,
      List<PartitionPlacement> partitions,
      List<RetiredPartition> retired,
      @Nullable PartitionSplit split) {
    this(tableId, partitions, retired, split, List.of());
  }

  /** A map without retired partitions. */
  public PartitionMap(int tableId, List<PartitionPlacement> partitions) {
    this(tableId, partitions, List.of(), null);
  }

  /** A copy with other retired partitions. */
  public PartitionMap withRetired(List<RetiredPartition> newRetired) {
    return new PartitionMap(tableId, partitions, List.copyOf(newRetired), split, moves);
  }

  /** A copy of which a partition is being replaced by two, or none is. */
  public PartitionMap withSplit(@Nullable PartitionSplit newSplit) {
    return new PartitionMap(tableId, partitions, retired, newSplit, moves);
  }

  /** A copy with a new move, or with one at another stage. */
  public PartitionMap withMove(PartitionMove move) {
    List<PartitionMove> all = new ArrayList<>(withoutMove(move.child()).moves);
    all.add(move);
    all.sort(Comparator.comparingLong(each -> each.child().value()));
    return new PartitionMap(tableId, partitions, retired, split, List.copyOf(all));
  }

  /** A copy without the move that creates {@code child}. */
  public PartitionMap withoutMove(PartitionId child) {
    List<PartitionMove> others =
        moves.stream().filter(move -> !move.child().equals(child)).toList();
    return new PartitionMap(tableId, partitions, retired, split, others);
  }

  /** The move that is about to replace a partition; null if there is none. */
  public @Nullable PartitionMove moveOf(PartitionId parent) {
    return moves.stream()
        .filter(move -> move.parent().equals(parent) && move.stage() == PartitionMove.Stage.MOVING)
        .findAny()
        .orElse(null);
  }

  /**
   * The map in which the child of a move has replaced the parent.
   *
   * @param now milliseconds since 1970
   * @param tokensUntil see {@link RetiredPartition}
   */
  public PartitionMap moved(PartitionMove move, long now, long tokensUntil) {
    int place = placeOf(move.parent());
    PartitionPlacement parent = partitions.get(place);
    List<PartitionPlacement> live = new ArrayList<>(partitions);
    live.set(
        place,
        new PartitionPlacement(
            move.child(), move.target(), parent.firstHash(), parent.firstRest()));
    List<RetiredPartition> gone =
        retiredWith(new RetiredPartition(parent, now, range(place), tokensUntil));
    return new PartitionMap(tableId, List.copyOf(live), gone, split, moves)
        .withMove(move.at(PartitionMove.Stage.CLEARING));
  }

  /**
   * The map after its split.
   *
   * @param now milliseconds since 1970
   */
  public PartitionMap divided(long now) {
    PartitionSplit pending = Objects.requireNonNull(split);
    int place = placeOf(pending.parent());
    PartitionPlacement parent = partitions.get(place);
    List<PartitionPlacement> divided = new ArrayList<>(partitions);
    divided.set(place, pending.lower(parent));
    divided.add(place + 1, pending.upper(parent));
    List<RetiredPartition> gone = retiredWith(new RetiredPartition(parent, now));
    return new PartitionMap(tableId, List.copyOf(divided), gone, null, moves);
  }

  private List<RetiredPartition> retiredWith(RetiredPartition added) {
    List<RetiredPartition> gone = new ArrayList<>(retired);
    gone.add(added);
    gone.sort(Comparator.comparingLong(one -> one.placement().partition().value()));
    return List.copyOf(gone);
  }

  /** Whether there are enough partitions for throughput that is to be taken at once. */
  public boolean gives(@Nullable WarmThroughput warm) {
    Long read = warm == null ? null : warm.readUnitsPerSecond();
    Long write = warm == null ? null : warm.writeUnitsPerSecond();
    Capacities.Settings each = Capacities.Settings.OBSERVED;
    return (read == null || read <= (long) each.partitionReadUnits() * partitions.size())
        && (write == null || write <= (long) each.partitionWriteUnits() * partitions.size());
  }

  /** The place of a partition that holds keys; -1 if there is none with this id. */
  public int placeOf(PartitionId partition) {
    for (int place = 0; place < partitions.size(); place++) {
      if (partitions.get(place).partition().equals(partition)) {
        return place;
      }
    }
    return -1;
  }

  /** All partitions in which shards of streams can lie: those that hold keys, then the retired. */
  public List<PartitionPlacement> withShards() {
    return retired.isEmpty()
        ? partitions
        : Stream.concat(partitions.stream(), retired.stream().map(RetiredPartition::placement))
            .toList();
  }

  /** The place of the partition that holds a storage key, or the first keys behind it. */
  private int indexOf(byte[] key) {
    long hash = ItemKeyFormat.hashOf(key);
    int low = 0;
    int high = partitions.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (partitions.get(middle).beginsBefore(key, hash)) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** The partition that holds a storage key. */
  public PartitionPlacement placement(byte[] key) {
    return partitions.get(indexOf(key));
  }

  /** The place of the first partition that a key range of this table or index can touch. */
  public int firstIndexOf(KeyRange range) {
    byte[] start = range.start().array();
    return hasHash(start) ? indexOf(start) : 0;
  }

  /** The place of the last partition that a key range of this table or index can touch. */
  public int lastIndexOf(KeyRange range) {
    byte[] end = range.end().array();
    return hasHash(end) ? indexOf(end) : partitions.size() - 1;
  }

  /** The bounds of a whole table are shorter. */
  private static boolean hasHash(byte[] bound) {
    return bound.length >= ItemKeyFormat.partitionKeyLengthOffset();
  }

  /**
   * The storage key that divides the hashes of a partition into two equal parts; null if it has
   * only one.
   */
  public byte @Nullable [] middle(int place) {
    long first = partitions.get(place).firstHash();
    long end = place + 1 == partitions.size() ? 0 : partitions.get(place + 1).firstHash();
    // Of all hashes the difference is 2^64, which is 0 here.
    long half = place == 0 && end == 0 ? Long.MIN_VALUE : (end - first) >>> 1;
    return half == 0 ? null : ItemKeyFormat.hashBoundary(tableId, first + half);
  }

  /** The place of the partition with the most hashes. */
  public int widest() {
    int widest = 0;
    long most = 0;
    for (int place = 0; place < partitions.size(); place++) {
      long end = place + 1 == partitions.size() ? 0 : partitions.get(place + 1).firstHash();
      long hashes = end - partitions.get(place).firstHash() - 1; // All hashes are the most.
      if (Long.compareUnsigned(hashes, most) > 0) {
        widest = place;
        most = hashes;
      }
    }
    return widest;
  }

  /** The keys of the partition at a place. */
  public KeyRange range(int partitionIndex) {
    int next = partitionIndex + 1;
    return KeyRange.of(
        partitions.get(partitionIndex).firstKey(tableId),
        next == partitions.size()
            ? ItemKeyFormat.tableEnd(tableId)
            : partitions.get(next).firstKey(tableId));
  }
}
