package dev.partita.engine.metadata;

import java.util.List;
import java.util.Objects;

/**
 * A table's part in a global table. The last member keeps this record, so that it can tell a
 * removed region that returns; the table is then no longer {@linkplain #isReplicated replicated}.
 *
 * @param global always lists this table
 * @param ownNumber the member number of this table
 * @param filling whether the table stays CREATING because it lacks earlier items
 * @param disassociationProtected whether Disassociate is refused
 * @param stop during a disassociation, the group time after which writes are not sent; 0 until it
 *     is chosen, and otherwise
 */
public record ReplicationRecord(
    GlobalTable global,
    int ownNumber,
    boolean filling,
    boolean disassociationProtected,
    long stop) {

  /** The {@link Subscription#kind} of the subscriptions of other members. */
  public static final String SUBSCRIPTION_KIND = "replica";

  /** The member that this table is. */
  public Member self() {
    return Objects.requireNonNull(global.member(ownNumber));
  }

  /** The other members, in whatever status. */
  public List<Member> others() {
    return global.members().stream().filter(each -> each.number() != ownNumber).toList();
  }

  /** Whether there are other members. */
  public boolean isReplicated() {
    return global.members().size() > 1;
  }

  /** A copy with another version of the desired state. */
  public ReplicationRecord with(GlobalTable other) {
    return new ReplicationRecord(
        other, ownNumber, filling, disassociationProtected, isDisassociating(other) ? stop : 0);
  }

  /** A copy for a table that has all earlier items. */
  public ReplicationRecord filled() {
    return new ReplicationRecord(global, ownNumber, false, disassociationProtected, stop);
  }

  /** A copy with or without protection against disassociation. */
  public ReplicationRecord withProtection(boolean enabled) {
    return new ReplicationRecord(global, ownNumber, filling, enabled, stop);
  }

  /** Whether this table is being disassociated. */
  public boolean isDisassociating() {
    return isDisassociating(global);
  }

  private boolean isDisassociating(GlobalTable version) {
    Member self = version.member(ownNumber);
    return self != null && self.status() == Member.Status.DISASSOCIATING;
  }

  /** Whether a disassociation has begun, and its stop point is not chosen yet. */
  public boolean needsStop() {
    return isDisassociating() && stop == 0;
  }

  /** A copy with a stop point, if it {@linkplain #needsStop needs one}. */
  public ReplicationRecord stoppedAt(long time) {
    return needsStop()
        ? new ReplicationRecord(global, ownNumber, filling, disassociationProtected, time)
        : this;
  }
}
