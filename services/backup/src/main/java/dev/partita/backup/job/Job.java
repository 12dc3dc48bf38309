package dev.partita.backup.job;

import org.jspecify.annotations.Nullable;

/** The stored state of a job: a record that {@link RecordJson} can write. */
public interface Job {
  /** Made by {@link JobIds}. */
  String id();

  /** When it ended, by the service clock; 0 while it runs. The record is kept for 90 days. */
  long endedMillis();

  /** The archive that it reads, whose files are kept while it runs; null for none. */
  default @Nullable String archiveId() {
    return null;
  }

  /** The table whose owner runs it; null if the metadata leader does. */
  default @Nullable String ownerTable() {
    return null;
  }
}
