package dev.partita.backup.disaster;

import java.io.IOException;

/** What the server contributes to a {@link DatabaseRecord} and to the description of an export. */
public interface DatabaseSource {
  /** Of a database that has only tables. */
  DatabaseSource NONE = new DatabaseSource() {};

  /** Tells operators where the database runs. */
  default String label() {
    return "";
  }

  /** Whether an export that names no encryption reports AES256, as on AWS. */
  default boolean reportsDefaultEncryption() {
    return true;
  }

  /** The present identities, alarms and auto scaling. May block. */
  default Inventory inventory() throws IOException {
    return Inventory.EMPTY;
  }
}
