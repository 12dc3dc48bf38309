package dev.partita.server.dax;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The DAX endpoint failed to start. The message is one line for the operator. */
public final class DaxStartException extends IOException {
  private static final long serialVersionUID = 1;

  DaxStartException(String message, @Nullable Throwable cause) {
    super("failed to start DAX: " + message, cause);
  }
}
