package dev.partita.engine.group;

import dev.partita.storage.format.Envelope;
import org.jspecify.annotations.Nullable;

/**
 * An item as it was read, with what is needed to detect a change since.
 *
 * @param locked whether a transaction held it, looked up before the item was read
 * @param sequence of the change that wrote it; {@link #MISSING} if there is none
 * @param term of the leader that read it; {@link #NO_TERM} if its leadership was over
 * @param deletionsBefore counts deletions in the partition, from before the item was read
 * @param deletionsAfter the same from afterwards
 */
public record ObservedItem(
    @Nullable StoredItem item,
    boolean locked,
    long sequence,
    long term,
    long deletionsBefore,
    long deletionsAfter) {
  private static final long MISSING = -1;

  /** No leader has this term. */
  static final long NO_TERM = -1;

  static ObservedItem of(
      byte[] key,
      byte @Nullable [] stored,
      boolean locked,
      long term,
      long deletionsBefore,
      long deletionsAfter) {
    StoredItem item = StoredItem.read(key, stored);
    long sequence = item == null || stored == null ? MISSING : Envelope.changeSequence(stored);
    return new ObservedItem(item, locked, sequence, term, deletionsBefore, deletionsAfter);
  }

  ObservedItem sizeOnly() {
    StoredItem size = item == null ? null : StoredItem.ofSize(item.size());
    return new ObservedItem(size, locked, sequence, term, deletionsBefore, deletionsAfter);
  }

  /**
   * Whether the item has not changed since an {@code earlier} read, and no transaction was
   * committed in between that had yet to write it: that would have changed the item by now, or
   * still lock it. Between reads by two leaders anything may have happened.
   */
  public boolean isSince(ObservedItem earlier) {
    return !locked
        && term != NO_TERM
        && term == earlier.term
        && sequence == earlier.sequence
        && (sequence != MISSING || deletionsAfter == earlier.deletionsBefore);
  }
}
