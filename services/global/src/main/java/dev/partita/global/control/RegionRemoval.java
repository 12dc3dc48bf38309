package dev.partita.global.control;

import dev.partita.engine.feed.Blocking;
import dev.partita.engine.metadata.GlobalTable;
import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.TableDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes a lost region from global tables without its consent. Blocks. */
final class RegionRemoval {

  private static final Logger LOGGER = LoggerFactory.getLogger(RegionRemoval.class);

  private final ControlHost host;
  private final LocalReplicas local;
  private final Coordination coordination;

  RegionRemoval(ControlHost host, LocalReplicas local, Coordination coordination) {
    this.host = host;
    this.local = local;
    this.coordination = coordination;
  }

  /**
   * Returns the tables from which it removed the region.
   *
   * @param only the name of a table; empty for all
   */
  List<String> remove(String region, String only) throws IOException {
    List<String> removed = new ArrayList<>();
    Set<String> unreachable = new HashSet<>(Set.of(region));
    for (TableDescriptor table : List.copyOf(host.catalog().tables().values())) {
      ReplicationRecord record = table.replication();
      if ((only.isEmpty() || only.equals(table.name()))
          && record != null
          && record.global().member(region) != null) {
        remove(table, record, region, unreachable);
        LOGGER.warn("removed region {} from global table {}", region, table.name());
        removed.add(table.name());
      }
    }
    return removed;
  }

  private void remove(
      TableDescriptor table, ReplicationRecord record, String region, Set<String> unreachable)
      throws IOException {
    // The lost region's last changes may have reached only one of the survivors.
    for (Member member : record.others()) {
      if (!unreachable.contains(member.region())) {
        try {
          coordination.exchange(table, record.global(), member, null);
        } catch (IOException cutOff) {
          unreachable.add(member.region());
        }
      }
    }
    ReplicationRecord latest = LocalReplicas.recordOf(host.catalog().find(table.name()), table);
    if (latest != null && !unreachable.contains(latest.global().coordinator().region())) {
      try {
        coordination.change(
            table,
            (_, present) -> {
              ReplicationRecord own = present.replication();
              return own == null ? null : without(own.global(), region);
            });
        return;
      } catch (IOException coordinatorLost) {
        Blocking.checkInterrupt();
      }
    }
    local.editRecord(
        table,
        own -> {
          GlobalTable next = without(own.global(), region);
          return next == null ? own : own.with(next.takenOver(own.ownNumber()));
        });
  }

  /** Also drops a member that was being copied from the region. Null if the region is no member. */
  private static @Nullable GlobalTable without(GlobalTable global, String region) {
    Member lost = global.member(region);
    if (lost == null) {
      return null;
    }
    GlobalTable next = global.withLost(lost.number());
    for (Member member : global.members()) {
      if (member.status() == Member.Status.CREATING && member.source() == lost.number()) {
        next = next.withLost(member.number());
      }
    }
    return next;
  }
}
