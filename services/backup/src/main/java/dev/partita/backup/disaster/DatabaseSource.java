package dev.partita.backup.disaster;

import java.io.IOException;

/** What the server contributes to a {@link DatabaseRecord}. */
public interface DatabaseSource {
  /** Of a database that has only tables. */
  DatabaseSource NONE = new DatabaseSource() {};

  /** Tells operators where the database runs. */
  default String label() {
    return "";
  }

  /** The present identities, alarms and auto scaling. May block. */
  default Inventory inventory() throws IOException {
    return Inventory.EMPTY;
  }
}
