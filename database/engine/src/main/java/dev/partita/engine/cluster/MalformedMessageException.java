package dev.partita.engine.cluster;

import org.jspecify.annotations.Nullable;

/** Bytes that are no message, or one of a form that this node does not know. */
public final class MalformedMessageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  MalformedMessageException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
