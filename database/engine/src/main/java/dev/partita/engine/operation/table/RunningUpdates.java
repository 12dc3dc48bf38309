package dev.partita.engine.operation.table;

import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.table.schema.UpdateTableRequest;
import dev.partita.engine.operation.table.schema.UpdateTableRules;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.TableStatus;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which requests an UPDATING table admits, and names the running update in the refusals.
 * Only the words depend on the kind of that update, so it is not stored: another metadata leader
 * refuses the same requests in general terms.
 *
 * <p>Source: measurements of the AWS Controllers for Kubernetes project, October 2026.
 */
public final class RunningUpdates {
  private final RequestRouter router;

  /** By table name; has little more than the tables that are UPDATING. */
  private final Map<String, Started> running = new ConcurrentHashMap<>();

  /** A change of the table's descriptor at {@code version}. */
  private record Started(Change change, long version) {
    /** Until the change is stored, the table is not UPDATING yet. */
    boolean hasEnded(@Nullable TableDescriptor table) {
      return table == null || (table.version() != version && !isUpdating(table));
    }
  }

  private enum Change {
    THROUGHPUT,
    MAXIMA,
    STREAM,
    CLASS,
    INDEX,
    INDEX_THROUGHPUT,
    /** Encryption, deletion protection or warm throughput. */
    INDEPENDENT
  }

  public RunningUpdates(RequestRouter router) {
    this.router = router;
  }

  private static Change changeOf(UpdateTableRequest request) {
    if (request.billingMode() != null || request.provisionedThroughput() != null) {
      return Change.THROUGHPUT;
    } else if (request.onDemandThroughput() != null) {
      return Change.MAXIMA;
    } else if (request.streamSpecification() != null) {
      return Change.STREAM;
    } else if (request.tableClass() != null) {
      return Change.CLASS;
    } else if (UpdateTableRules.createsOrDeletesIndex(request)) {
      return Change.INDEX;
    }
    return request.globalSecondaryIndexUpdates() == null
        ? Change.INDEPENDENT
        : Change.INDEX_THROUGHPUT;
  }

  /** Records the request that makes its table UPDATING. */
  void start(TableDescriptor table, UpdateTableRequest request) {
    running.entrySet().removeIf(entry -> entry.getValue().hasEnded(router.find(entry.getKey())));
    running.put(table.name(), new Started(changeOf(request), table.version()));
  }

  private Change runningOn(TableDescriptor table) {
    Started started = running.get(table.name());
    return started == null ? Change.INDEPENDENT : started.change();
  }

  private static boolean isUpdating(TableDescriptor table) {
    return table.status() == TableStatus.UPDATING;
  }

  /**
   * Refuses a request that the table's status does not admit.
   *
   * @param changesNothing whether the request repeats the present settings
   */
  void checkUpdate(TableDescriptor table, UpdateTableRequest request, boolean changesNothing) {
    ExistingTables.checkNotComingOrGoing(table);
    Change asked = changeOf(request);
    if (!isUpdating(table) || asked == Change.INDEPENDENT) {
      return;
    }
    for (PropagatedIndex index : table.derived().propagatedIndexes()) {
      boolean isDeleted = index.status() == IndexStatus.DELETING;
      if (isDeleted || (index.status() == IndexStatus.CREATING && !index.backfilling())) {
        if (asked == Change.INDEX_THROUGHPUT || changesNothing) {
          return;
        }
        throw ExistingTables.inUse(duringIndexChange(table, index.name(), isDeleted, asked));
      }
    }
    throw ExistingTables.inUse(
        switch (runningOn(table)) {
          case THROUGHPUT -> duringThroughputChange(table, asked);
          case STREAM -> duringStreamChange(table, asked);
          case CLASS -> duringClassChange(table, asked);
          case MAXIMA, INDEX, INDEX_THROUGHPUT, INDEPENDENT -> general(table);
        });
  }

  /** Refuses to delete a table whose status, or that of an index, is not ACTIVE. */
  void checkDelete(TableDescriptor table) {
    ExistingTables.checkNotComingOrGoing(table);
    if (table.derived().propagatedIndexes().stream()
        .anyMatch(index -> index.status() != IndexStatus.ACTIVE)) {
      throw ExistingTables.inUse(
          "Cannot delete table while indexes are being created, updated, or deleted.");
    }
    if (isUpdating(table)) {
      throw ExistingTables.inUse(
          runningOn(table) == Change.STREAM
              ? "Cannot delete table while stream is being enabled/disabled."
              : general(table));
    }
  }

  private static String duringIndexChange(
      TableDescriptor table, String index, boolean isDeleted, Change asked) {
    String when =
        " when an index is being %s. Table: %s Indexes: [%s]"
            .formatted(isDeleted ? "deleted" : "created", table.name(), index);
    return switch (asked) {
      case THROUGHPUT -> "Can't change table IOPS" + when;
      case STREAM -> "Can't change stream status" + when;
      case MAXIMA ->
          "OnDemandThroughput cannot be updated while index %s is in progress for indexes: [%s]"
              .formatted(isDeleted ? "deletion" : "creation", index);
      case CLASS, INDEX, INDEX_THROUGHPUT, INDEPENDENT -> general(table);
    };
  }

  private static String duringThroughputChange(TableDescriptor table, Change asked) {
    String when = " while table IOPS are being updated. Table: " + table.name();
    return switch (asked) {
      case THROUGHPUT -> "Table IOPS are currently being updated. Table: " + table.name();
      case STREAM -> "Can't enable or disable stream" + when;
      case INDEX -> "Can't create or delete indexes" + when;
      case MAXIMA -> "OnDemandThroughput cannot be updated while BillingMode update is in progress";
      case CLASS, INDEX_THROUGHPUT, INDEPENDENT -> general(table);
    };
  }

  private static String duringStreamChange(TableDescriptor table, Change asked) {
    String when = " when stream status is being updated. Table: " + table.name();
    return switch (asked) {
      case CLASS -> "Can't update table class" + when;
      case INDEX -> "Can't create or delete an index" + when;
      case MAXIMA ->
          "OnDemandThroughput cannot be updated while stream status update is in progress";
      case THROUGHPUT, STREAM, INDEX_THROUGHPUT, INDEPENDENT -> general(table);
    };
  }

  private static String duringClassChange(TableDescriptor table, Change asked) {
    String target = " TableClassUpdateInProgress: " + table.settings().tableClass();
    String when = " when a table class update is in progress. Table: " + table.name() + target;
    return switch (asked) {
      case CLASS -> "Can't update table class" + when;
      case STREAM -> "Can't change stream status" + when;
      case INDEX -> "Can't create or delete an index" + when;
      case MAXIMA ->
          "OnDemandThroughput cannot be updated while TableClass update is in progress." + target;
      case THROUGHPUT, INDEX_THROUGHPUT, INDEPENDENT -> general(table);
    };
  }

  private static String general(TableDescriptor table) {
    return "Table: " + table.name() + " is in the process of being updated.";
  }
}
