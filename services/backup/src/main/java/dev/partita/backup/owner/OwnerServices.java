package dev.partita.backup.owner;

import java.io.IOException;

/** What the metadata leader asks of the owner of a table. Methods that throw block. */
public interface OwnerServices {
  /** Uploads the changes of an archive now. */
  void wake(String tableName, String id);

  /** Starts or wakes the maintenance of an archive. */
  void maintain(String tableName, String id);

  /** Deletes an archive's files and then its record. */
  void purge(String tableName, String id) throws IOException;

  /** Brings the record of an idle archive up to its progress in the object store. */
  void recordProgress(String tableName, String id) throws IOException;

  /** Starts a stored job unless it runs. */
  void run(String tableName, String kind, String id);
}
