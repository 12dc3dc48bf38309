package dev.partita.replication;

import dev.partita.base.InvariantBrokenException;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.WriteSet;
import org.jspecify.annotations.Nullable;

/**
 * Receives changes of leadership from a log, and what others log. Calls are made one after another,
 * in the order of the changes; they must not block.
 */
public interface LeadershipListener {

  /**
   * This replica leads the group now. The store contains all entries of earlier leaders, and none
   * of them is still in flight.
   *
   * @param term greater than the term of every earlier leader; used as epoch of the new entries
   */
  void leads(long term);

  /**
   * This replica no longer leads. The log refuses entries of the old term from now on; an entry in
   * flight still gets its outcome.
   *
   * @param hint the name of the node that leads now; null if unknown
   */
  void follows(@Nullable String hint);

  /**
   * An entry was applied that no callback reports as applied: another replica has logged it, or
   * this one, which was told that the outcome is unknown. Called once for each, in their order,
   * before the next is applied, and only while this replica does not lead. Entries from before the
   * log was started do not come. Only logs with several replicas call this.
   *
   * @param writeSet what the entry has changed in the store; must not be changed
   */
  default void applied(WriteSet writeSet) {}

  /**
   * This replica was too far behind and goes on with a copy of another one's store. The log closes
   * the store before as soon as the reads under way have ended; who reads it later meets {@code
   * StoreClosedException}. The new one is closed as the first would have been. Only logs with
   * several replicas call this, and only while another one leads.
   */
  default void replaced(KeyValueStore store) {
    throw new InvariantBrokenException("whoever hears of the log cannot go on with another store");
  }
}
