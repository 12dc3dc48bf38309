package dev.partita.backup.sharing;

import java.io.IOException;

/** This node's store is not the cluster's. Work retries, because the setting may be corrected. */
public final class StrayStoreException extends IOException {
  private static final long serialVersionUID = 1;

  StrayStoreException(String message) {
    super(message);
  }
}
