package dev.partita.storage;

/**
 * Walks over a key range in one direction, and sees the state at its creation. Starts on the first
 * key in its direction. Not thread-safe, but may move between threads. The store cannot close
 * before its cursors are closed, so close them soon.
 *
 * <p>Every method but {@link #close()} may throw {@link StorageException}, and {@link
 * DamagedFileException} if data is damaged.
 */
public interface Cursor extends AutoCloseable {

  /** Whether the cursor is on a key; false after the end of the range. */
  boolean isValid();

  /** Moves one key further. Only on a valid cursor. */
  void next();

  /** The current key, as a private copy. Only on a valid cursor. */
  byte[] key();

  /** The current value, as a private copy. Only on a valid cursor. */
  byte[] value();

  /**
   * Moves to {@code key}, or to the next key in the cursor's direction if it is absent. Always
   * stays inside the range.
   */
  void seek(byte[] key);

  @Override
  void close();
}
