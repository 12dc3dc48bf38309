package dev.partita.backup.job;

import java.io.IOException;

/** A failure of a job that a retry cannot fix. */
public final class PermanentFailure extends IOException {
  private static final long serialVersionUID = 1;

  public PermanentFailure(String message) {
    super(message);
  }
}
