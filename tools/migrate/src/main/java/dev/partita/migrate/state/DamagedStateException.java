package dev.partita.migrate.state;

import java.io.IOException;

/** A file of the state directory is missing or does not match its checksum. */
public final class DamagedStateException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Adds the next step to the cause. */
  public DamagedStateException(String cause) {
    super(cause + "; " + StateDirectory.START_OVER);
  }
}
