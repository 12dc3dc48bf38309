package dev.partita.itemfile;

import java.io.IOException;

/** The rest of a file cannot be read because of its content. A retry fails in the same way. */
public final class MalformedFileException extends IOException {
  private static final long serialVersionUID = 1;
  private static final int MESSAGE_LENGTH_MAX = 1000;

  private final boolean decompression;

  /** Creates the exception; a long message is abbreviated. */
  public MalformedFileException(String message) {
    this(message, false);
  }

  MalformedFileException(String message, boolean decompression) {
    super(abbreviate(message));
    this.decompression = decompression;
  }

  /** Whether decompression failed, as opposed to parsing. */
  public boolean isDecompression() {
    return decompression;
  }

  /** Messages quote the input, which may be huge. */
  static String abbreviate(String message) {
    return message.length() <= MESSAGE_LENGTH_MAX
        ? message
        : message.substring(0, MESSAGE_LENGTH_MAX) + "...";
  }
}
