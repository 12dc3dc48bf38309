package dev.partita.backup.archiver;

import dev.partita.backup.archive.ArchiveRecord;
import dev.partita.backup.archive.Archives;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.ProgressFile;
import dev.partita.backup.archive.TableDetails;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.ObjectStoreException;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the progress that an earlier owner of an idle archive published only to the object store.
 * Archives that are taken over together share one read. Thread-safe; it blocks.
 */
final class StoredProgress {
  private static final long LIFETIME_MILLIS = 5_000;

  /** The entries are null if the store was unavailable. */
  private record Read(@Nullable Map<String, ProgressFile.Entry> entries, long millis) {}

  private final Archives archives;
  private final LongSupplier monotonicMillis;
  private volatile @Nullable Read last;

  StoredProgress(Archives archives, LongSupplier monotonicMillis) {
    this.archives = archives;
    this.monotonicMillis = monotonicMillis;
  }

  /** Advances the record of an archive; returns false if the store is unavailable. */
  boolean record(String id) throws IOException {
    ArchiveRecord record = archives.records().find(id);
    TableDetails details = record == null ? null : record.manifest().table().details();
    if (record == null
        || details == null
        || record.copy() == null
        || record.manifest().kind() != Manifest.Kind.RECOVERY) {
      return true;
    }
    Map<String, ProgressFile.Entry> entries =
        read(new ProgressFile(archives.files(id).store(), details.database()));
    ProgressFile.Entry entry = entries == null ? null : entries.get(id);
    if (entry != null && advances(entry, record)) {
      archives
          .records()
          .update(
              id,
              present ->
                  advances(entry, present)
                      ? present.with(entry.advance(present.manifest()))
                      : present);
    }
    return entries != null;
  }

  private static boolean advances(ProgressFile.Entry entry, ArchiveRecord record) {
    return entry.copy().equals(record.copy())
        && entry.closed() > record.manifest().timeline().closed()
        && Objects.equals(entry.skews(), record.manifest().timeline().skews());
  }

  private synchronized @Nullable Map<String, ProgressFile.Entry> read(ProgressFile file) {
    Read read = last;
    if (read == null || isExpired(read)) {
      read = new Read(readOrNull(file), monotonicMillis.getAsLong());
      last = read;
    }
    return read.entries;
  }

  /** The uploads of the archive report a failure of the store. */
  private static @Nullable Map<String, ProgressFile.Entry> readOrNull(ProgressFile file) {
    try {
      return file.read();
    } catch (PermanentFailure damaged) {
      return Map.of();
    } catch (ObjectStoreException failed) {
      return failed.reason() == ObjectStoreException.Reason.KMS_KEY_NOT_FOUND ? Map.of() : null;
    } catch (IOException unavailable) {
      return null;
    }
  }

  private boolean isExpired(Read read) {
    return monotonicMillis.getAsLong() - read.millis >= LIFETIME_MILLIS;
  }

  /** Frees the last read once it is old. Does not block. */
  void dropExpired() {
    Read read = last;
    if (read != null && isExpired(read)) {
      last = null;
    }
  }
}
