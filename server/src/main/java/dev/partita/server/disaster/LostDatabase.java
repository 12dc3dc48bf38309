package dev.partita.server.disaster;

import dev.partita.backup.BackupService;
import dev.partita.backup.disaster.DatabaseRecord;
import dev.partita.backup.disaster.Databases;
import dev.partita.backup.disaster.Inventory;
import dev.partita.model.api.ApiException;
import java.io.IOException;

/** The stored description of another database. */
public record LostDatabase(DatabaseRecord record, Inventory inventory) {
  /** Reads it from the object store; throws a validation error if it has no inventory. */
  public static LostDatabase read(BackupService service, String id) throws IOException {
    service.stores().require();
    Databases.Contents contents = service.databases().contents(id);
    Inventory inventory = contents == null ? null : contents.inventory();
    if (contents == null || inventory == null) {
      throw ApiException.validation(
          "the object store has no record of format 8 for database " + id);
    }
    return new LostDatabase(contents.record(), inventory);
  }
}
