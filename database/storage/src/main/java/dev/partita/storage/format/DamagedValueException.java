package dev.partita.storage.format;

import dev.partita.base.Bytes;
import dev.partita.base.InvariantBrokenException;

/** A stored value does not match its checksum or format, although its file seems intact. */
public final class DamagedValueException extends InvariantBrokenException {
  private static final long serialVersionUID = 1L;

  private final transient Bytes key;

  /** Damage of the value under {@code key}. */
  public DamagedValueException(String message, byte[] key) {
    super(message + " key=" + Bytes.wrap(key));
    this.key = Bytes.wrap(key);
  }

  /** The key of the value. */
  public Bytes key() {
    return key;
  }
}
