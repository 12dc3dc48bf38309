package dev.partita.storage.rocksdb;

import dev.partita.base.Bytes;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedRange;
import dev.partita.storage.LostRange;
import dev.partita.storage.SalvagedStore;
import dev.partita.storage.StorageException;
import dev.partita.storage.WriteSet;
import dev.partita.storage.WriteSetVisitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the files of a store without RocksDB and without changing them. */
public final class SalvagedFiles implements SalvagedStore {
  private static final Bytes NOTHING = Bytes.wrap(new byte[0]);

  /** The offset of the count in a log record, behind the sequence number. */
  private static final int BATCH_COUNT_OFFSET = Long.BYTES;

  private final Path directory;
  private final Collection<StoredFile> files;
  private final long smallestNeededLog;
  private final boolean isManifestLost;
  private final List<String> unknownFiles = new ArrayList<>();
  private long lostWrites;

  private SalvagedFiles(Path directory, @Nullable Manifest manifest) throws IOException {
    this.directory = directory;
    this.isManifestLost = manifest == null;
    this.files = manifest == null ? allFiles() : manifest.files();
    this.smallestNeededLog = manifest == null ? 0 : manifest.smallestNeededLog();
  }

  /**
   * Finds the files of the store in {@code directory}, which no process may have open.
   *
   * @throws StorageException if the directory cannot be read
   */
  public static SalvagedFiles find(Path directory) {
    try {
      return new SalvagedFiles(directory, Manifest.read(directory));
    } catch (IOException e) {
      throw new StorageException("store " + directory + " cannot be read: " + e, e);
    }
  }

  /**
   * All existing files, for a store without a MANIFEST. Some of them may no longer belong to it.
   */
  private List<StoredFile> allFiles() throws IOException {
    List<StoredFile> found = new ArrayList<>();
    for (Path path : numbered(directory, ".sst")) {
      try (DataFile file = new DataFile(path)) {
        int family = file.family();
        DataBlock first = file.next();
        Bytes firstKey = first != null && first.next() ? Bytes.wrap(first.key()) : NOTHING;
        if (family >= 0 && (firstKey.size() > 0 || file.hasDeletionsAndIndex())) {
          found.add(new StoredFile(number(path), family, firstKey, NOTHING, Long.MAX_VALUE));
        } else {
          unknownFiles.add(path.toString());
        }
      }
    }
    return found;
  }

  private static List<Path> numbered(Path directory, String suffix) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> entry.getFileName().toString().matches("\\d+\\" + suffix))
          .sorted((left, right) -> Long.compare(number(left), number(right)))
          .toList();
    }
  }

  private static long number(Path path) {
    String name = path.getFileName().toString();
    return Long.parseLong(name.substring(0, name.indexOf('.')));
  }

  @Override
  public boolean isManifestLost() {
    return isManifestLost;
  }

  @Override
  public List<String> unknownFiles() {
    return unknownFiles;
  }

  @Override
  public void readFiles(
      ColumnFamily family, BiConsumer<byte[], byte[]> visitor, Consumer<LostRange> lost) {
    List<StoredFile> ofFamily =
        files.stream().filter(file -> file.family() == family.id()).toList();
    Consumer<LostKeys> report =
        keys ->
            lost.accept(
                new LostRange(
                    keys.file(),
                    new DamagedRange(family, keys.first(), keys.last()),
                    keys.olderValues()));
    try (MergedFiles merged = new MergedFiles(directory, ofFamily, deletions(family), report)) {
      while (merged.next()) {
        visitor.accept(merged.key().array(), merged.value());
      }
    }
  }

  /** Those in the data files and in the log. */
  private RangeDeletions deletions(ColumnFamily family) {
    RangeDeletions deletions = new RangeDeletions();
    for (StoredFile stored : files) {
      if (stored.family() == family.id()) {
        try (DataFile file = new DataFile(directory.resolve(stored.name()))) {
          file.addDeletions(deletions);
        } catch (IOException unreadable) {
          // Its loss is reported when its keys are read.
        }
      }
    }
    readBatches((batch, first) ->
        batch.forEach(
            new Numbered(first) {
              @Override
              public void deleteRange(ColumnFamily of, byte[] start, byte[] end) {
                if (of == family) {
                  deletions.add(start, end, sequence);
                }
                sequence++;
              }
            }));
    return deletions;
  }

  /** Counts RocksDB's sequence numbers through the operations of a batch. */
  private abstract static class Numbered implements WriteSetVisitor {
    long sequence;

    Numbered(long first) {
      sequence = first;
    }

    @Override
    public void put(ColumnFamily family, byte[] key, byte[] value) {
      sequence++;
    }

    @Override
    public void delete(ColumnFamily family, byte[] key) {
      sequence++;
    }
  }

  @Override
  public long readLog(WriteSetVisitor visitor) {
    RangeDeletions deleted = deletions(ColumnFamily.ITEMS);
    return readBatches((batch, first) ->
        batch.forEach(
            new Numbered(first) {
              @Override
              public void put(ColumnFamily family, byte[] key, byte[] value) {
                if (family != ColumnFamily.ITEMS || !deleted.cover(Bytes.wrap(key), sequence)) {
                  visitor.put(family, key, value);
                }
                sequence++;
              }

              @Override
              public void delete(ColumnFamily family, byte[] key) {
                visitor.delete(family, key);
                sequence++;
              }

              @Override
              public void deleteRange(ColumnFamily family, byte[] start, byte[] end) {
                visitor.deleteRange(family, start, end);
                sequence++;
              }
            }));
  }

  /** Passes each batch of the log with its first sequence number; returns the lost operations. */
  private long readBatches(ObjLongConsumer<WriteSet> visitor) {
    lostWrites = 0;
    long nextSequence = -1;
    try {
      for (Path path : numbered(directory, ".log")) {
        if (number(path) >= smallestNeededLog) {
          nextSequence = readLog(path, nextSequence, visitor);
        }
      }
      return MissingLog.isMissing(directory) ? 1 : lostWrites;
    } catch (IOException e) {
      throw new StorageException("the log of " + directory + " cannot be read: " + e, e);
    }
  }

  private long readLog(Path path, long firstSequence, ObjLongConsumer<WriteSet> visitor)
      throws IOException {
    long nextSequence = firstSequence;
    try (LogRecords records = new LogRecords(path)) {
      for (byte[] record = records.next(); record != null; record = records.next()) {
        ByteBuffer header = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
        if (record.length < WriteSet.HEADER_BYTES || header.getLong(0) < nextSequence) {
          continue; // not a write, or one that was found inside a value
        }
        long sequence = header.getLong(0);
        lostWrites += nextSequence < 0 ? 0 : sequence - nextSequence;
        nextSequence = sequence + header.getInt(BATCH_COUNT_OFFSET);
        visitor.accept(WriteSet.ofBatch(record), sequence);
      }
      lostWrites += records.isEndDamaged() ? 1 : 0;
    }
    return nextSequence;
  }
}
