package dev.partita.backup.job;

import java.io.IOException;

/** A job must wait for other work. It gives up its thread and runs again later. */
public final class NotReadyException extends IOException {
  private static final long serialVersionUID = 1;

  public NotReadyException(String message) {
    super(message);
  }
}
