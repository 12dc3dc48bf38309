package dev.partita.storage;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The readable content of a damaged store. Read the data files first, then the write-ahead log, and
 * apply the log's writes to the values from the files: this gives the last state. Not thread-safe.
 */
public interface SalvagedStore {

  /**
   * Passes every key of a family that has a readable value in data files to {@code visitor}, in key
   * order, with its newest value. Keys that a readable range deletion covers are left out.
   *
   * @param lost receives the parts that could not be read
   */
  void readFiles(ColumnFamily family, BiConsumer<byte[], byte[]> visitor, Consumer<LostRange> lost);

  /**
   * Passes the writes that are newer than the data files to {@code visitor}, in order. Puts of
   * items that a later range deletion covers are left out.
   *
   * @return how many operations could not be read, at least
   */
  long readLog(WriteSetVisitor visitor);

  /**
   * Whether it is uncertain which files belong to the store. Recent changes and deletions may then
   * be missing.
   */
  boolean isManifestLost();

  /** The paths of data files that are not read, because their family or first key is unreadable. */
  List<String> unknownFiles();
}
