package dev.partita.engine.metadata;

/**
 * One replica of a global table.
 *
 * @param number the same in all regions and never used again; the founding table has 0
 * @param source the member from which it was copied; its own number for the founding table
 * @param added milliseconds since 1970, by the clock that tests can shift
 * @param partitions how many the source had when the member was added; sizes the new table
 * @param tableUuid of the only table that can be this member; empty until one has claimed it
 */
public record Member(
    int number,
    String region,
    Status status,
    int source,
    long added,
    int partitions,
    ReplicaOverrides overrides,
    String tableUuid) {

  /** Where a member is in its life. The names are stored. */
  public enum Status {
    /** Its table is being created and filled. It takes replicated writes and serves no clients. */
    CREATING,
    /** It has all earlier items, and is about to serve clients. */
    COPIED,
    ACTIVE,
    /** It serves no clients and needs no more writes, but still delivers its own. */
    DELETING,
    /** It delivers its writes up to a stop time, then becomes a regional table. */
    DISASSOCIATING
  }

  /** Whether it is being added. */
  public boolean isJoining() {
    return status == Status.CREATING || status == Status.COPIED;
  }

  /** Whether it is being deleted or disassociated. */
  public boolean isLeaving() {
    return status == Status.DELETING || status == Status.DISASSOCIATING;
  }

  /** A copy with another status. */
  public Member withStatus(Status other) {
    return new Member(number, region, other, source, added, partitions, overrides, tableUuid);
  }

  /** A copy with other overrides. */
  public Member withOverrides(ReplicaOverrides others) {
    return new Member(number, region, status, source, added, partitions, others, tableUuid);
  }

  /** Whether it is being added, and no table has claimed it yet. It then takes no writes. */
  public boolean isUnclaimed() {
    return status == Status.CREATING && tableUuid.isEmpty();
  }

  /** Whether a table is this member, or may still claim it. */
  public boolean admits(TableDescriptor table) {
    return tableUuid.isEmpty() || tableUuid.equals(table.uuid());
  }

  /** A copy that belongs to a table. */
  public Member claimedBy(TableDescriptor table) {
    return new Member(number, region, status, source, added, partitions, overrides, table.uuid());
  }

  /** An unclaimed member that is added in its place. */
  public Member successor(int next) {
    return new Member(next, region, Status.CREATING, source, added, partitions, overrides, "");
  }
}
