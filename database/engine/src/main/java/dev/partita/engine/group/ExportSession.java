package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.StoreReader;
import dev.partita.storage.WriteSetVisitor;
import dev.partita.storage.format.Envelope;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to copy a partition while it is written. It scans the partition's records, and notes
 * the keys behind the scan that later entries change, so that these are read again. For the group's
 * writer only.
 */
final class ExportSession implements WriteSetVisitor {
  /** Beyond this many bytes of changed keys, they are sent before the scan continues. */
  private static final long CHANGED_BYTES_HIGH = 1 << 20;

  private static final long CHANGED_BYTES_MAX = 8 << 20;
  private static final int KEY_OVERHEAD_BYTES = 96;
  private static final int CHANGES_PER_CHUNK_MAX = 1_024;

  /** The caller reads one chunk ahead of the one that it imports. */
  private static final int CHUNKS_KEPT = 2;

  final long id;
  final PartitionId child;

  private final List<RecordRange> ranges;
  private final Set<ChangedKey> changed = new LinkedHashSet<>();
  private final ArrayDeque<MoveReply.Chunk> recent = new ArrayDeque<>();
  private long changedBytes;
  private long chunks;
  private long bytesCopied;
  private boolean isBroken;

  /** The place in {@link #ranges} that is being scanned, and the first key not yet read there. */
  private int scanned;

  private byte[] nextKey;

  private record ChangedKey(int range, Bytes key) {
    long bytes() {
      return (long) key.size() + KEY_OVERHEAD_BYTES;
    }
  }

  ExportSession(long id, PartitionId child, PartitionDescriptor parent) {
    this.id = id;
    this.child = child;
    this.ranges = RecordRange.allOf(parent);
    this.nextKey = ranges.getFirst().span().start().array();
  }

  /** Whether it has seen every change of the partition, which now has this descriptor. */
  boolean covers(PartitionDescriptor parent) {
    return !isBroken && ranges.equals(RecordRange.allOf(parent));
  }

  /** Whether changes arrived so much faster than they were read that some were not noted. */
  boolean isOverrun() {
    return changedBytes > CHANGED_BYTES_MAX;
  }

  /** Whether the first {@code count} chunks add up to the present records. */
  boolean isCompleteWith(long count) {
    return count == chunks && remaining() == MoveReply.Remaining.NOTHING;
  }

  private MoveReply.Remaining remaining() {
    if (scanned < ranges.size()) {
      return MoveReply.Remaining.SCAN;
    }
    return changed.isEmpty() ? MoveReply.Remaining.NOTHING : MoveReply.Remaining.CHANGES;
  }

  /** The next chunk or a recent one; null if it is neither. */
  MoveReply.@Nullable Chunk chunk(StoreReader store, long number, int bytesMax, long bytesTotal) {
    if (number != chunks) {
      return recent.stream().filter(chunk -> chunk.number() == number).findAny().orElse(null);
    }
    boolean hasChanges = scanned == ranges.size() || changedBytes > CHANGED_BYTES_HIGH;
    Draft draft = new Draft(bytesMax);
    isBroken = true; // A read that fails leaves the position ahead of what was sent.
    if (hasChanges) {
      readChanges(store, draft);
    } else {
      scan(store, draft);
    }
    isBroken = false;
    long copied = scanned == ranges.size() ? bytesTotal : Math.min(bytesCopied, bytesTotal);
    MoveReply.Chunk chunk =
        new MoveReply.Chunk(
            id, number, draft.records, hasChanges, remaining(), changed.size(), copied, bytesTotal);
    if (!chunk.isSkipped()) {
      chunks++;
      recent.add(chunk);
      if (recent.size() > CHUNKS_KEPT) {
        recent.remove();
      }
    }
    return chunk;
  }

  private void scan(StoreReader store, Draft draft) {
    RecordRange range = ranges.get(scanned);
    byte[] next =
        range.walk(
            store,
            nextKey,
            (key, value) -> {
              bytesCopied += draft.add(range, key, value);
              return draft.hasRoom();
            });
    if (next != null) {
      nextKey = next;
    } else if (++scanned < ranges.size()) {
      nextKey = ranges.get(scanned).span().start().array();
    }
  }

  private void readChanges(StoreReader store, Draft draft) {
    Iterator<ChangedKey> keys = changed.iterator();
    while (keys.hasNext() && draft.hasRoom() && draft.records.size() < CHANGES_PER_CHUNK_MAX) {
      ChangedKey next = keys.next();
      RecordRange range = ranges.get(next.range);
      draft.add(range, next.key.array(), store.get(range.kind().family, next.key.array()));
      changedBytes -= next.bytes();
      keys.remove();
    }
  }

  @Override
  public void put(ColumnFamily family, byte[] key, byte[] value) {
    note(family, key);
  }

  @Override
  public void delete(ColumnFamily family, byte[] key) {
    note(family, key);
  }

  @Override
  public void deleteRange(ColumnFamily family, byte[] startInclusive, byte[] endExclusive) {
    KeyRange deleted = KeyRange.of(startInclusive, endExclusive);
    for (RecordRange range : ranges) {
      isBroken |= range.kind().family == family && !range.span().intersection(deleted).isEmpty();
    }
  }

  private void note(ColumnFamily family, byte[] key) {
    for (int place = 0; place < ranges.size() && place <= scanned && !isOverrun(); place++) {
      if (ranges.get(place).contains(family, key)
          && (place < scanned || Arrays.compareUnsigned(key, nextKey) < 0)) {
        ChangedKey noted = new ChangedKey(place, Bytes.wrap(key));
        changedBytes += changed.add(noted) ? noted.bytes() : 0;
      }
    }
  }

  /** The records of a chunk so far. */
  private static final class Draft {
    final List<CopiedRecord> records = new ArrayList<>();
    private int bytesLeft;

    Draft(int bytesMax) {
      this.bytesLeft = bytesMax;
    }

    boolean hasRoom() {
      return bytesLeft > 0;
    }

    /** Verifies a record's checksum, if it has one, and returns its size by AWS's rules. */
    int add(RecordRange range, byte[] storedKey, byte @Nullable [] value) {
      CopiedRecord record = new CopiedRecord(range.kind(), range.portableKey(storedKey), value);
      records.add(record);
      bytesLeft -= record.bytes();
      return switch (range.kind()) {
        case ITEM, LOCAL_INDEX_ROW, TOMBSTONE ->
            value == null ? 0 : Envelope.open(record.key(), value).itemSize();
        case COLLECTION_SIZE, EXPIRY_MARK -> 0;
      };
    }
  }
}
