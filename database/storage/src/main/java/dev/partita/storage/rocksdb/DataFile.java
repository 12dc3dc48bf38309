package dev.partita.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The readable data blocks of a data file, in key order. RocksDB gives up a whole file if one byte
 * of its index is damaged; this class reads every block whose own checksum matches.
 *
 * <p>The data blocks are followed by a filter, the index (the positions of the data blocks),
 * properties, the list of all these other blocks, and a footer, which points to that list. Without
 * an index, the data blocks are searched one after the other. From format 8, filter and index
 * consist of partitions, and the list only names their top levels, which have the positions of the
 * partitions. Source: RocksDB, table/format.cc, for format versions 6 and 7.
 */
final class DataFile implements AutoCloseable {
  private static final int FOOTER_BYTES = 53;
  private static final int FOOTER_NUMBER = 9;
  private static final int FOOTER_LIST_LENGTH = 13;
  private static final byte[] INDEX = "rocksdb.index".getBytes(StandardCharsets.US_ASCII);
  private static final String PARTITIONED_FILTER = "partitionedfilter.";
  private static final byte[] PROPERTIES = "rocksdb.properties".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] DELETIONS = "rocksdb.range_del".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FAMILY =
      "rocksdb.column.family.id".getBytes(StandardCharsets.US_ASCII);

  private final FileBlocks file;

  /** The end of the data blocks, or the start of the footer if that is unknown. */
  private long end;

  /** The positions of the data blocks; null if the index cannot be read. */
  private final @Nullable List<BlockPlace> index;

  /** The position of the properties; null if unknown. */
  private @Nullable BlockPlace properties;

  /** The position of the range deletions; null if unknown or if there are none. */
  private @Nullable BlockPlace deletions;

  /** The positions of the filter's partitions; empty if it has none or they are unknown. */
  private List<BlockPlace> filterPartitions = List.of();

  private int nextInIndex;

  private final BlockSearch search;
  private long position;
  private boolean behindDamage;

  DataFile(Path path) throws IOException {
    file = new FileBlocks(path);
    end = Math.max(0, file.size() - FOOTER_BYTES);
    index = readIndex();
    search = new BlockSearch(file, end);
    if (index == null) {
      search.findNumber();
    }
  }

  private @Nullable List<BlockPlace> readIndex() {
    byte[] bytes = file.bytes(end, FOOTER_BYTES);
    if (bytes == null) {
      return null;
    }
    ByteBuffer footer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    file.setNumber(footer.getInt(FOOTER_NUMBER));
    int length = footer.getInt(FOOTER_LIST_LENGTH);
    byte[] content = file.read(end - FileBlocks.TRAILER_BYTES - length, length);
    DataBlock list = content == null ? null : DataBlock.of(content);
    BlockPlace place = null;
    while (list != null && list.next()) {
      ByteBuffer value = ByteBuffer.wrap(list.value());
      BlockPlace listed = new BlockPlace(Varints.read(value), (int) Varints.read(value));
      end = Math.min(end, listed.start());
      if (Arrays.equals(list.writtenKey(), INDEX)) {
        place = listed;
      } else if (Arrays.equals(list.writtenKey(), PROPERTIES)) {
        properties = listed;
      } else if (Arrays.equals(list.writtenKey(), DELETIONS)) {
        deletions = listed;
      } else if (new String(list.writtenKey(), StandardCharsets.US_ASCII)
          .startsWith(PARTITIONED_FILTER)) {
        filterPartitions = Objects.requireNonNullElse(places(listed), List.of());
        filterPartitions.forEach(partition -> end = Math.min(end, partition.start()));
      }
    }
    List<BlockPlace> top = place == null ? null : places(place);
    // The first data block begins the file. The properties also tell, but they may be damaged.
    return top == null || top.isEmpty() || top.getFirst().start() == 0 ? top : dataBlocks(top);
  }

  /** The entries of all partitions of the index; null if one of them cannot be read. */
  private @Nullable List<BlockPlace> dataBlocks(List<BlockPlace> partitions) {
    end = Math.min(end, partitions.getFirst().start());
    List<BlockPlace> all = new ArrayList<>();
    for (BlockPlace partition : partitions) {
      List<BlockPlace> some = places(partition);
      if (some == null) {
        return null;
      }
      all.addAll(some);
    }
    return all;
  }

  private @Nullable List<BlockPlace> places(BlockPlace indexBlock) {
    byte[] entries = file.read(indexBlock.start(), indexBlock.length());
    return entries == null ? null : places(entries);
  }

  /**
   * Reads a block of an index. Its entries are those of a {@link DataBlock}, except that the value
   * has no length. The value is the position of a block. If the key shares bytes with the key
   * before, the value is only the difference between the lengths of the two blocks.
   */
  private static @Nullable List<BlockPlace> places(byte[] content) {
    int entriesEnd = DataBlock.entriesEnd(content);
    if (entriesEnd < 0) {
      return null;
    }
    ByteBuffer entries = ByteBuffer.wrap(content, 0, entriesEnd);
    List<BlockPlace> places = new ArrayList<>();
    while (entries.hasRemaining()) {
      long shared = Varints.read(entries);
      int rest = (int) Varints.read(entries);
      entries.position(entries.position() + rest);
      if (shared == 0) {
        places.add(new BlockPlace(Varints.read(entries), (int) Varints.read(entries)));
      } else {
        BlockPlace before = places.getLast();
        int longer = (int) Varints.readSigned(entries);
        places.add(new BlockPlace(before.end(), before.length() + longer));
      }
    }
    return places;
  }

  /**
   * Moves to the block before the one that contains the byte at {@code wanted}; false if no known
   * data block contains it.
   */
  boolean seekBefore(long wanted) {
    int place = 0;
    while (index != null && place < index.size() && index.get(place).end() <= wanted) {
      place++;
    }
    nextInIndex = Math.max(0, place - 1);
    return index != null && place < index.size();
  }

  /** The first partition of the filter that cannot be read; null if there is none. */
  @Nullable BlockPlace damagedFilterPartition() {
    return filterPartitions.stream()
        .filter(partition -> file.read(partition.start(), partition.length()) == null)
        .findFirst()
        .orElse(null);
  }

  /** The id of the file's column family; -1 if it cannot be read. */
  int family() {
    byte[] content = properties == null ? null : file.read(properties.start(), properties.length());
    DataBlock entries = content == null ? null : DataBlock.of(content);
    while (entries != null && entries.next()) {
      if (Arrays.equals(entries.writtenKey(), FAMILY)) {
        return (int) Varints.read(ByteBuffer.wrap(entries.value()));
      }
    }
    return -1;
  }

  /** Whether the file has range deletions, and an intact index that lists all its data blocks. */
  boolean hasDeletionsAndIndex() {
    return deletions != null && index != null;
  }

  /** Adds the file's range deletions, if they can be read. */
  void addDeletions(RangeDeletions all) {
    byte[] content = deletions == null ? null : file.read(deletions.start(), deletions.length());
    DataBlock entries = content == null ? null : DataBlock.of(content);
    while (entries != null && entries.next()) {
      all.add(entries.key(), entries.value(), entries.sequence());
    }
  }

  /** The next readable block; null at the end. */
  @Nullable DataBlock next() {
    behindDamage = false;
    return index == null ? searched() : indexed(index);
  }

  private @Nullable DataBlock indexed(List<BlockPlace> places) {
    while (nextInIndex < places.size()) {
      BlockPlace place = places.get(nextInIndex++);
      byte[] content = file.read(place.start(), place.length());
      DataBlock block = content == null ? null : DataBlock.of(content);
      position = place.end();
      if (block != null) {
        return block;
      }
      behindDamage = true;
    }
    return null;
  }

  private @Nullable DataBlock searched() {
    BlockPlace place = search.next(position);
    if (place == null) {
      behindDamage = position < end;
      position = end;
      return null;
    }
    byte[] content = file.read(place.start(), place.length());
    DataBlock block = content == null ? null : DataBlock.of(content);
    if (block == null || !block.holdsData()) {
      position = end; // The data blocks end here.
      return null;
    }
    behindDamage = place.start() > position;
    position = place.end();
    return block;
  }

  /**
   * Whether there is an unreadable block between the last two results of {@link #next}. After the
   * first result this means before it; if there was none, before the end.
   */
  boolean isBehindDamage() {
    return behindDamage;
  }

  /** The end of the last block that {@link #next} returned or skipped. */
  long position() {
    return position;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
