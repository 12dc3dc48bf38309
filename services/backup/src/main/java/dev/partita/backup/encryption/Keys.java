package dev.partita.backup.encryption;

import dev.partita.backup.store.ObjectStoreException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Supplies the data keys of an {@link EncryptedStore}. Every method may block. */
interface Keys {
  /** The key for a new object; null if the database does not encrypt. */
  @Nullable Secret forWriting() throws IOException;

  /** The id of the database that writes; null while it has none. */
  @Nullable String writer() throws IOException;

  /** The key with an id, which the object {@code name} needs. */
  Secret forReading(String id, String name) throws IOException;

  /** Not a PermanentFailure, which would make the archiver end an intact archive as damaged. */
  static ObjectStoreException unavailable(String message) {
    return new ObjectStoreException(ObjectStoreException.Reason.KMS_KEY_NOT_FOUND, message);
  }
}
