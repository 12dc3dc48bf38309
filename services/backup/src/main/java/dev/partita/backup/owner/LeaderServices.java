package dev.partita.backup.owner;

import dev.partita.backup.archive.ProgressFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What the owner of an archive needs from the metadata leader. Every method may block. */
public interface LeaderServices {
  /**
   * The jobs that read an archive.
   *
   * @param pinned whether an unfinished job needs it
   * @param reading whether a job on the metadata leader may have its files open
   */
  record Readers(boolean pinned, boolean reading) {}

  Readers readers(String id) throws IOException;

  /** Whether a request has subscribed for this backup and may still record it. */
  boolean isStarting(String id) throws IOException;

  /** The id of the database, which is created if necessary; null in older formats. */
  @Nullable String identify() throws IOException;

  /** Returns once the store has a record of the database that is younger than this call. */
  void saveDatabase() throws IOException;

  /** Adds an entry to the shared upload. Returns 0 once it is stored, else the time to wait. */
  long publish(String id, ProgressFile.Entry entry) throws IOException;

  /** Drops the entry of a deleted archive. */
  void unpublish(String id) throws IOException;
}
