package dev.partita.global.replication;

import dev.partita.engine.metadata.Member.Status;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members of a global table as one of them knows them.
 *
 * @param self the number of this region's member
 * @param departures grows whenever a member leaves or is lost
 * @param members including this region's
 * @param stop this region's writes after this time are not sent
 */
record Roster(
    String tableName, String globalId, int self, int departures, List<Member> members, long stop) {
  /** The stop of a replica that is not being disassociated. */
  static final long NO_STOP = Long.MAX_VALUE;

  /**
   * One replica.
   *
   * @param source the member that fills it
   */
  record Member(int number, String region, Status status, int source) {
    /** Whether it may still lack items that were written before it was added. */
    boolean isJoining() {
      return status == Status.CREATING;
    }

    /** Whether it needs no more writes. */
    boolean isDeleting() {
      return status == Status.DELETING;
    }
  }

  /**
   * The roster of a table; null unless it exists, has other replicas and has claimed its member.
   * Without a roster a table neither sends nor acknowledges anything.
   */
  static @Nullable Roster of(@Nullable TableDescriptor table) {
    ReplicationRecord record = table == null ? null : table.replication();
    if (table == null || record == null || record.self().isUnclaimed()) {
      return null;
    }
    return new Roster(
        table.name(),
        record.global().id(),
        record.ownNumber(),
        record.global().departures(),
        record.global().members().stream()
            .map(each -> new Member(each.number(), each.region(), each.status(), each.source()))
            .toList(),
        record.isDisassociating() ? record.stop() : NO_STOP);
  }

  @Nullable Member member(int number) {
    return members.stream().filter(each -> each.number == number).findAny().orElse(null);
  }

  List<Member> others() {
    return members.stream().filter(each -> each.number != self).toList();
  }
}
