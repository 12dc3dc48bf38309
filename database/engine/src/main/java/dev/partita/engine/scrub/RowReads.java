package dev.partita.engine.scrub;

import dev.partita.base.InvariantBrokenException;
import dev.partita.engine.group.ChangesPart;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.NotLeadingException;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.PlacedKey;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.UnreachableException;
import dev.partita.engine.group.WrongPartitionException;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads several values, of which some may be damaged. What lies in other partitions is asked of
 * their leaders; in a cluster that takes a while, and may fail while there is none.
 */
final class RowReads {
  /** So many of the largest items fit an answer of another node. */
  private static final int KEYS_MAX = 32;

  /** Only ends a check that hangs: another node answers sooner, or its silence is noticed. */
  private static final int ANSWER_SECONDS_MAX = 60;

  private final Groups groups;

  /** Over the data groups, group 1 first. */
  RowReads(Groups groups) {
    this.groups = groups;
  }

  /**
   * What was read under a key.
   *
   * @param damaged whether there is something that cannot be read
   * @param missed whether nobody could be asked
   * @param row null if there is nothing, or one of the above
   */
  record Read(boolean damaged, boolean missed, @Nullable StoredItem row) {
    /** There is nothing. */
    static final Read NOTHING = new Read(false, false, null);

    private static final Read MISSED = new Read(false, true, null);
    private static final Read DAMAGED = new Read(true, false, null);
  }

  /**
   * This node's replica of a group.
   *
   * @throws IllegalStateException if it has none; the message is for operators
   */
  ReplicationGroup group(ReplicationGroupId id) {
    ReplicationGroup here = groups.here(id);
    if (here == null) {
      throw new IllegalStateException(
          "replication group " + id.value() + " has moved to another node: check again");
    }
    return here;
  }

  /** Reads rows of a table or global index as they are now, in the order of their keys. */
  List<Read> now(PartitionMap map, List<byte[]> keys) {
    Map<ReplicationGroupId, List<Integer>> byGroup = new HashMap<>();
    List<PlacedKey> placed = new ArrayList<>(keys.size());
    for (int place = 0; place < keys.size(); place++) {
      PartitionPlacement placement = map.placement(keys.get(place));
      placed.add(new PlacedKey(placement.partition(), keys.get(place)));
      byGroup.computeIfAbsent(placement.group(), _ -> new ArrayList<>()).add(place);
    }
    Read[] reads = new Read[keys.size()];
    byGroup.forEach((id, places) -> {
      for (int first = 0; first < places.size(); first += KEYS_MAX) {
        List<Integer> some = places.subList(first, Math.min(places.size(), first + KEYS_MAX));
        List<Read> found =
            each(
                some.stream().map(placed::get).toList(),
                asked -> answer(() -> groups.find(id).read(asked, /* consistent= */ true)));
        for (int index = 0; index < found.size(); index++) {
          reads[some.get(index)] = found.get(index);
        }
      }
    });
    return List.of(reads);
  }

  /** What the leader knows of a partition; null if there is none, or no such partition. */
  @Nullable PartitionFigures figures(PartitionPlacement placement) {
    List<@Nullable PartitionFigures> figures =
        answer(() ->
            groups
                .find(placement.group())
                .figures(List.of(placement.partition()), /* consistent= */ true));
    return figures == null ? null : figures.getFirst();
  }

  /** Reads the change log of a partition; null if it has no leader, or is gone. */
  @Nullable ChangesPart changes(
      PartitionPlacement placement, long firstSequence, int recordsMax, long bytesMax) {
    return answer(() ->
        groups
            .find(placement.group())
            .readChanges(placement.partition(), firstSequence, recordsMax, bytesMax));
  }

  /** The answer of a leader; null if there is none now. */
  private static <T> @Nullable T answer(Supplier<CompletableFuture<T>> read) {
    try {
      return read.get().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (NotLeadingException
        | UnreachableException
        | WrongPartitionException
        | TimeoutException now) {
      return null;
    } catch (ExecutionException failed) {
      return switch (failed.getCause()) {
        case NotLeadingException _, UnreachableException _, WrongPartitionException _ -> null;
        case RuntimeException damage -> throw damage;
        case null, default -> throw new IllegalStateException(failed);
      };
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /**
   * Reads all keys at once, or one by one if that meets damage.
   *
   * @param reader returns null if nobody could be asked
   */
  static <K> List<Read> each(
      List<K> keys, Function<List<K>, @Nullable List<@Nullable StoredItem>> reader) {
    try {
      return reads(keys.size(), reader.apply(keys));
    } catch (InvariantBrokenException damage) {
      // Found below.
    }
    List<Read> reads = new ArrayList<>(keys.size());
    for (K key : keys) {
      try {
        reads.addAll(reads(1, reader.apply(List.of(key))));
      } catch (InvariantBrokenException damage) {
        reads.add(Read.DAMAGED);
      }
    }
    return reads;
  }

  private static List<Read> reads(int count, @Nullable List<@Nullable StoredItem> rows) {
    if (rows == null) {
      return Collections.nCopies(count, Read.MISSED);
    }
    List<Read> reads = new ArrayList<>(count);
    for (StoredItem row : rows) {
      reads.add(row == null ? Read.NOTHING : new Read(false, false, row));
    }
    return reads;
  }
}
