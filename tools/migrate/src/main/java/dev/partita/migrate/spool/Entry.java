package dev.partita.migrate.spool;

/**
 * A change of one item.
 *
 * @param key in the API's JSON
 * @param image the new item for a put; otherwise empty
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record Entry(Kind kind, byte[] key, byte[] image) {
  /** How to apply an entry. */
  public enum Kind {
    PUT('P'),
    DELETE('D'),
    /** The item must be read from the source. */
    REFRESH('R');

    final byte tag;

    Kind(char tag) {
      this.tag = (byte) tag;
    }
  }

  /** An entry without an image. */
  public static Entry of(Kind kind, byte[] key) {
    return new Entry(kind, key, new byte[0]);
  }
}
