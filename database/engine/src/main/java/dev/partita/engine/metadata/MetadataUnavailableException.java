package dev.partita.engine.metadata;

/** The metadata group cannot take a change now, for example because the disk is full. */
public final class MetadataUnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  MetadataUnavailableException(String reason) {
    super(reason, null, false, false);
  }
}
