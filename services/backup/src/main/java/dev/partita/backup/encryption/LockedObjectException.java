package dev.partita.backup.encryption;

import dev.partita.backup.store.ObjectStoreException;

/** An object cannot be read because its key is unavailable. */
public final class LockedObjectException extends ObjectStoreException {
  private static final long serialVersionUID = 1;

  private final String writer;

  LockedObjectException(String message, String writer) {
    super(Reason.KMS_KEY_NOT_FOUND, message);
    this.writer = writer;
  }

  /** The id of the database that wrote the object, or random digits if the object names none. */
  public String writer() {
    return writer;
  }
}
