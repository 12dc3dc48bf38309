package dev.partita.backup.store;

import java.io.IOException;

/** A failure of an object store that a retry cannot fix. */
public class ObjectStoreException extends IOException {
  private static final long serialVersionUID = 1;

  /** Why the store rejected the request. */
  public enum Reason {
    NO_SUCH_BUCKET,
    NO_SUCH_KEY,
    ACCESS_DENIED,
    MODIFIED,
    /** A KMS key, or the key of an encrypted archive, is unavailable. */
    KMS_KEY_NOT_FOUND,
    /** The object must be restored from a storage class such as Glacier first. */
    COLD_STORAGE,
    /** The store lacks a feature of S3 that is needed. */
    UNSUPPORTED
  }

  private final Reason reason;

  public ObjectStoreException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /**
   * Returns the message if a key is unavailable, which may affect only some objects; else throws.
   */
  public String keyProblemOrThrow() throws ObjectStoreException {
    if (reason != Reason.KMS_KEY_NOT_FOUND) {
      throw this;
    }
    return String.valueOf(getMessage());
  }

  public Reason reason() {
    return reason;
  }
}
