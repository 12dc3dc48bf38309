package dev.partita.global.control;

import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.table.Replicas;
import dev.partita.global.replication.ReplicationProgress;
import dev.partita.model.api.BillingMode;
import java.io.IOException;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the steps that one table's desired state asks of this region. Used by one thread at a time,
 * during one leadership; what it keeps in memory can be obtained again.
 */
final class Transitions {

  /** A disassociation that has not delivered its writes by then is rolled back. */
  private static final long ROLLBACK_MILLIS = Duration.ofMinutes(5).toMillis();

  private static final Logger LOGGER = LoggerFactory.getLogger(Transitions.class);

  private final ControlHost host;
  private final LocalReplicas local;
  private final Coordination coordination;
  private final ReplicationProgress progress;

  /** The version of the table that was last compared with its desired state. */
  private volatile long followed = -1;

  private @Nullable Departure departure;

  /**
   * This replica's departure, as of one version of the desired state.
   *
   * @param stop the group time up to which its writes must reach all members
   * @param began by the clock that tests can shift
   */
  private record Departure(long epoch, long stop, long began) {}

  Transitions(
      ControlHost host,
      LocalReplicas local,
      Coordination coordination,
      ReplicationProgress progress) {
    this.host = host;
    this.local = local;
    this.coordination = coordination;
    this.progress = progress;
  }

  /** Whether {@link #step} may have something to do. Any thread. */
  boolean isDue(TableDescriptor table, ReplicationRecord record) {
    return table.version() != followed || !record.global().isAtRest();
  }

  /** Takes the next step, if its condition holds. Blocks. */
  void step(TableDescriptor table, ReplicationRecord record) throws IOException {
    if (table.version() != followed) {
      local.editRecord(table, UnaryOperator.identity());
      followed = table.version();
    }
    Member self = record.self();
    switch (self.status()) {
      case CREATING -> {
        if (self.isUnclaimed()) {
          coordination.advance(table, self, global -> global.with(self.claimedBy(table)));
        }
      }
      case COPIED -> activate(table, record);
      case ACTIVE -> {
        for (Member other : record.others()) {
          if (other.status() == Member.Status.CREATING
              && other.source() == self.number()
              && progress.isFilled(table.tableId(), other.number())) {
            setStatus(table, other, Member.Status.COPIED);
          }
        }
      }
      case DELETING, DISASSOCIATING -> leave(table, record);
    }
  }

  /** The table serves clients before any region reports the replica as ACTIVE. */
  private void activate(TableDescriptor table, ReplicationRecord record) throws IOException {
    if (record.filling()) {
      local.editRecord(table, ReplicationRecord::filled);
    } else if (table.servesItems()) {
      Member source = record.global().member(record.self().source());
      Replicas.Scaling scaling = host.replicas().scaling();
      if (source != null
          && scaling != null
          && table.settings().billingMode() == BillingMode.PROVISIONED) {
        scaling.copy(table, source.region());
      }
      setStatus(table, record.self(), Member.Status.ACTIVE);
    }
  }

  private void leave(TableDescriptor table, ReplicationRecord record) throws IOException {
    if (record.needsStop()) {
      local.stop(table);
      return;
    }
    Member self = record.self();
    Departure present = departure;
    if (present == null || present.epoch != record.global().epoch()) {
      long began = host.serviceMillis();
      long stop = record.isDisassociating() ? record.stop() : local.cut(table);
      present = new Departure(record.global().epoch(), stop, began);
      departure = present;
    }
    if (self.status() == Member.Status.DISASSOCIATING
        && host.serviceMillis() - present.began >= ROLLBACK_MILLIS) {
      setStatus(table, self, Member.Status.ACTIVE);
      LOGGER.warn(
          "failed to disassociate table {} in {}: its writes did not reach all replicas in time",
          table.name(),
          host.region());
    } else if (progress.isDelivered(table.tableId(), present.stop)) {
      coordination.advance(table, self, global -> global.without(self.number()));
    }
  }

  private void setStatus(TableDescriptor table, Member member, Member.Status status)
      throws IOException {
    coordination.advance(table, member, global -> global.with(member.withStatus(status)));
  }
}
