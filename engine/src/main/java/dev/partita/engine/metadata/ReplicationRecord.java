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
 */
public record ReplicationRecord(
    GlobalTable global, int ownNumber, boolean filling, boolean disassociationProtected) {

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
    return new ReplicationRecord(other, ownNumber, filling, disassociationProtected);
  }

  /** A copy for a table that has all earlier items. */
  public ReplicationRecord filled() {
    return new ReplicationRecord(global, ownNumber, false, disassociationProtected);
  }

  /** A copy with or without protection against disassociation. */
  public ReplicationRecord withProtection(boolean enabled) {
    return new ReplicationRecord(global, ownNumber, filling, enabled);
  }
}
