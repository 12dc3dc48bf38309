package dev.partita.access.identity;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;

/**
 * The record that exists once access control has been turned on.
 *
 * @param administratorKeyId the key that was issued at that time, or at the last reset
 * @param sealedSessionKey the encrypted key from which temporary credentials are derived
 */
public record Setup(AuthMode mode, String administratorKeyId, byte[] sealedSessionKey)
    implements StoredRecord {
  /** The name of the record. */
  public static final String NAME = "setup/";

  /** The purpose with which the session key is encrypted. */
  public static final String SESSION_KEY = "session key";

  static Setup decode(FieldReader fields) {
    return new Setup(AuthMode.stored(fields.text(1)), fields.text(2), fields.bytes(3));
  }

  /** The mode in a stored record. */
  public static AuthMode modeOf(byte[] record) {
    return decode(FieldReader.ofRecord(record)).mode;
  }

  @Override
  public String recordName() {
    return NAME;
  }

  @Override
  public byte[] encode() {
    return new FieldWriter()
        .text(1, mode.text())
        .text(2, administratorKeyId)
        .bytes(3, sealedSessionKey)
        .toRecord();
  }
}
