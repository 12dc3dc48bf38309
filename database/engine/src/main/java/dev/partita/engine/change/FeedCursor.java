package dev.partita.engine.change;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;

/**
 * The position of one subscriber in the change log of a partition.
 *
 * @param confirmed the subscriber no longer needs the records up to this sequence
 * @param since the group time from which the partition, or its ancestor, has recorded for it
 */
public record FeedCursor(String subscription, long confirmed, long since) {
  /** A copy at {@code sequence}, unless this one is further. */
  public FeedCursor advance(long sequence) {
    return new FeedCursor(subscription, Math.max(confirmed, sequence), since);
  }

  FieldWriter encode() {
    return new FieldWriter().text(1, subscription).integer(2, confirmed).integer(3, since);
  }

  static FeedCursor decode(FieldReader fields) {
    return new FeedCursor(fields.text(1), fields.integer(2, 0), fields.integer(3, 0));
  }
}
