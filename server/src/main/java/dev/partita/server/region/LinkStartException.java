package dev.partita.server.region;

import java.io.IOException;

/** The links to other regions failed to start. The message is complete, for the operator. */
public final class LinkStartException extends IOException {
  private static final long serialVersionUID = 1;

  LinkStartException(String message, Throwable cause) {
    super(message, cause);
  }
}
