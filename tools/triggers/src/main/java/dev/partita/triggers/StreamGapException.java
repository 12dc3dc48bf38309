package dev.partita.triggers;

import java.io.IOException;

/** Records expired before they were read. */
final class StreamGapException extends IOException {
  private static final long serialVersionUID = 1L;

  StreamGapException(String message) {
    super(message);
  }
}
