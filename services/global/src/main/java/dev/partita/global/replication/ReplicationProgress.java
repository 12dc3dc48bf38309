package dev.partita.global.replication;

import java.io.IOException;

/**
 * What the control plane asks before it completes a change of members. The methods are meant to be
 * polled on the metadata leader, and may wait briefly for the node that sends a table.
 */
public interface ReplicationProgress {
  /**
   * Whether this region, as the source, has filled a joining member: it has every earlier write of
   * every member, its global indexes have caught up, and it records its own writes for the others.
   */
  boolean isFilled(int tableId, int member);

  /**
   * Whether every other member has merged all writes that were made here up to a time.
   *
   * @param time a group time, such as the result of {@code TableFeed.cut()}
   */
  boolean isDelivered(int tableId, long time);

  /** Returns once the senders of a table know its present members and their states. */
  default void announce(int tableId) throws IOException {}
}
