package dev.partita.storage.rocksdb;

import dev.partita.base.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The readable entries of a data file, in order. */
final class FileEntries implements AutoCloseable {
  private final StoredFile stored;
  private final Path path;
  private final @Nullable DataFile file;
  private @Nullable DataBlock block;

  /** The key read last, or the first key of the file. */
  private Bytes key;

  private boolean hasBegun;
  private @Nullable LostKeys lostBefore;

  /** Starts before the first entry. */
  FileEntries(Path directory, StoredFile stored) {
    this.stored = stored;
    this.path = directory.resolve(stored.name());
    this.key = stored.firstKey();
    this.file = open(path);
  }

  private static @Nullable DataFile open(Path path) {
    try {
      return new DataFile(path);
    } catch (IOException gone) {
      return null;
    }
  }

  /** Moves to the next readable entry; false at the end. */
  boolean next() {
    lostBefore = null;
    DataBlock current = block;
    if (current == null || !current.next()) {
      current = file == null ? null : file.next();
      if (current == null || !current.next()) {
        lostBefore = isEndLost() ? lost(stored.lastKey(), true) : null;
        block = null;
        return false;
      }
      lostBefore =
          file != null && file.isBehindDamage() ? lost(Bytes.wrap(current.key()), false) : null;
      block = current;
    }
    hasBegun = true;
    key = Bytes.wrap(current.key());
    return true;
  }

  private boolean isEndLost() {
    if (file != null && file.hasDeletionsAndIndex()) {
      // Its last key may be the end of a deleted range, and it may have no entries at all.
      return file.isBehindDamage();
    }
    boolean isLastKnown = stored.lastKey().size() > 0;
    return !hasBegun
        || (isLastKnown
            ? key.compareTo(stored.lastKey()) < 0
            : file == null || file.isBehindDamage());
  }

  private LostKeys lost(Bytes last, boolean isLastLost) {
    return new LostKeys(path.toString(), key, !hasBegun, last, isLastLost, stored.lastSequence());
  }

  /** What could not be read directly before this entry or the end; null if nothing is missing. */
  @Nullable LostKeys lostBefore() {
    return lostBefore;
  }

  Bytes key() {
    return key;
  }

  long number() {
    return stored.number();
  }

  private DataBlock entry() {
    DataBlock current = block;
    if (current == null) {
      throw new IllegalStateException("there is no entry");
    }
    return current;
  }

  long sequence() {
    return entry().sequence();
  }

  /** Whether this entry sets a value; otherwise it deletes the key. */
  boolean isValue() {
    return entry().kind() == DataBlock.PUT;
  }

  /** The value, as a private copy. */
  byte[] value() {
    return entry().value();
  }

  @Override
  public void close() {
    if (file != null) {
      try {
        file.close();
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }
}
