package dev.partita.storage;

import org.jspecify.annotations.Nullable;

/**
 * The data directory cannot be used: it is in use, has a newer format, is not Partita's, or cannot
 * be written. The message is one line for the operator and names the directory.
 */
public final class DataDirectoryException extends StorageException {
  private static final long serialVersionUID = 1L;

  public DataDirectoryException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
