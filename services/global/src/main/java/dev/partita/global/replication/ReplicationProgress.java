package dev.partita.global.replication;

/**
 * What the control plane asks before it completes a change of members. The methods do not block and
 * are meant to be polled on the metadata leader.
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
}
