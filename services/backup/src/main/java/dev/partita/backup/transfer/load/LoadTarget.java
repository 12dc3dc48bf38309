package dev.partita.backup.transfer.load;

import dev.partita.engine.group.ItemWrite;
import dev.partita.itemfile.RecordReader;
import dev.partita.model.Item;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** What differs between an import and a bulk operation. Called on the thread of the job. */
public interface LoadTarget {
  /** The position of a record; the index counts from 0. */
  record Origin(String objectKey, long index) {}

  RecordReader open(InputStream content) throws IOException;

  /** Queues a record that is valid for the table. */
  void write(Origin origin, byte[] key, ItemWrite.Put put, int heapBytes) throws IOException;

  /** Reports an invalid record; {@code item} is null if it could not be represented. */
  void rejected(Origin origin, String message, @Nullable Item item) throws IOException;

  /** Reports that the rest of an object is unreadable. */
  void stopped(Origin origin, String message) throws IOException;

  /** Waits for the queued writes and stores a checkpoint. Returns false to stop the load. */
  boolean checkpoint(LoadProgress progress) throws IOException;
}
