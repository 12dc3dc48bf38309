package dev.partita.global.control;

import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.controlplane.TableChange;
import dev.partita.engine.metadata.GlobalTable;
import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicaOverrides;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.SharedSettings;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.OperationErrors;
import dev.partita.engine.operation.table.Replicas;
import dev.partita.engine.operation.table.schema.ReplicaRules;
import dev.partita.engine.operation.table.schema.ReplicaUpdate;
import dev.partita.engine.operation.table.schema.TableSettingsRules;
import dev.partita.engine.operation.table.schema.ThroughputQuotas;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.TableStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The requests that change a global table, with the rules that depend on its state. Blocks.
 *
 * <p>Source: answers of AWS, October 2026. The texts about Disassociate are Partita's.
 */
final class ReplicaActions {

  private static final long SOURCE_MILLIS = Duration.ofHours(24).toMillis();

  private final ControlHost host;
  private final LocalReplicas local;
  private final Coordination coordination;
  private final ThroughputQuotas quotas;

  ReplicaActions(ControlHost host, LocalReplicas local, Coordination coordination) {
    this.host = host;
    this.local = local;
    this.coordination = coordination;
    this.quotas = new ThroughputQuotas(host.catalog(), host.capacities(), host.identity());
  }

  /** Carries out ReplicaUpdates: one action on a membership, or any number of Updates. */
  void update(String name, List<ReplicaUpdate> updates) throws IOException {
    TableDescriptor table = find(name);
    ReplicationRecord record = table.replication();
    if (record != null && record.filling()) {
      throw ApiException.validation(
          "Create/Update/Delete of replica is not allowed while the replica is being added to"
              + " table with name: %s in region %s".formatted(name, host.region()));
    }
    coordination.refresh(table);
    table = find(name);
    ReplicaUpdate first = updates.getFirst();
    if (first.create() != null) {
      create(table, first.create());
    } else if (first.delete() != null) {
      delete(table, first.delete());
    } else if (first.disassociate() != null) {
      disassociate(table);
    } else {
      coordination.change(table, (_, present) -> override(present, updates));
    }
  }

  /** Carries out DeleteTable or a change of shared settings, and returns its response. */
  ApiResponse change(String name, ControlPlane.Action action) throws IOException {
    TableDescriptor table = find(name);
    coordination.refresh(table);
    AtomicReference<@Nullable ApiResponse> response = new AtomicReference<>();
    coordination.change(
        table,
        (maker, present) -> {
          TableChange change = action.decide(maker);
          response.set(change.response());
          ReplicationRecord record = present.replication();
          if (record == null) {
            throw ReplicaRules.inUse();
          }
          return change.table().status() == TableStatus.DELETING
              ? leaving(present, host.region(), Member.Status.DELETING)
              : SettingsChanges.share(record.global(), present, change.table());
        });
    return Objects.requireNonNull(response.get());
  }

  private TableDescriptor find(String name) {
    TableDescriptor table = host.catalog().find(name);
    if (table == null) {
      throw OperationErrors.tableNotFound(name);
    }
    return table;
  }

  private void create(TableDescriptor table, ReplicaUpdate.Settings asked) throws IOException {
    String obstacle = local.obstacle();
    if (obstacle != null) {
      throw cannotAdd(host.region(), obstacle);
    }
    var _ = joining(table, asked);
    Message.Response there = coordination.inspect(asked.region(), table.name());
    switch (there.standing()) {
      case ABSENT -> {}
      case PRESENT, ACCEPTED -> throw nameTaken(table);
      case REFUSED -> throw cannotAdd(asked.region(), there.reason());
    }
    Replicas.Scaling scaling = host.replicas().scaling();
    if (table.settings().billingMode() == BillingMode.PROVISIONED
        && (scaling == null || !scaling.scalesWrites(table))) {
      throw ApiException.validation(
          "Table write capacity should either be Pay-Per-Request or AutoScaled.");
    }
    coordination.change(table, (_, present) -> joining(present, asked));
  }

  private static ApiException cannotAdd(String region, String reason) {
    return ApiException.validation("Region " + region + " cannot have a replica: " + reason);
  }

  private static ApiException nameTaken(TableDescriptor table) {
    return ApiException.validation(
        "Failed to create a the new replica of table with name: ‘"
            + table.name()
            + "’ because one or more replicas already existed as tables.");
  }

  private GlobalTable joining(TableDescriptor table, ReplicaUpdate.Settings asked) {
    ReplicationRecord record = table.replication();
    GlobalTable global = record == null ? founded(table) : record.global();
    if (global.member(asked.region()) != null) {
      throw nameTaken(table);
    }
    checkAtRest(table, global);
    if (global.nextNumber() >= GlobalTable.NUMBERS_MAX) {
      throw new ApiException(
          new ApiError(
              ErrorType.LIMIT_EXCEEDED, "Subscriber limit exceeded: Too many replicas were added"));
    }
    asked.reads().forEach(reads -> quotas.checkOverride(table, reads));
    ReplicaOverrides keyed = new ReplicaOverrides(Map.of(), Map.of(), null, key(table, asked));
    return global.with(
        new Member(
            global.nextNumber(),
            asked.region(),
            Member.Status.CREATING,
            Objects.requireNonNull(global.member(host.region())).number(),
            host.serviceMillis(),
            table.partitions().size(),
            SettingsChanges.override(global.settings(), keyed, asked, /* isNew= */ true),
            /* tableUuid= */ ""));
  }

  /**
   * A global table of this table alone. A last member keeps the id and goes on with the numbers.
   */
  private GlobalTable founded(TableDescriptor table) {
    ReplicationRecord last = table.derived().replication();
    int number = last == null ? 0 : last.ownNumber();
    String key = SettingsChanges.customerKey(table.settings().kmsMasterKeyArn());
    Member self =
        new Member(
            number,
            host.region(),
            Member.Status.ACTIVE,
            number,
            host.serviceMillis(),
            table.partitions().size(),
            new ReplicaOverrides(Map.of(), Map.of(), null, key),
            table.uuid());
    SharedSettings settings = SharedSettings.of(table);
    if (last != null) {
      return last.global().with(self).with(settings);
    }
    String id = new UUID(host.random().nextLong(), host.random().nextLong()).toString();
    return new GlobalTable(id, 0, 0, 1, List.of(self), List.of(), settings);
  }

  private @Nullable String key(TableDescriptor table, ReplicaUpdate.Settings asked) {
    String key = SettingsChanges.customerKey(asked.kmsKey());
    boolean needsKey = SettingsChanges.customerKey(table.settings().kmsMasterKeyArn()) != null;
    if (needsKey && asked.kmsKey() == null) {
      throw ReplicaRules.keyForEachReplica();
    }
    if (needsKey != (key != null)) {
      throw ApiException.invalidValues(
          "All replica keys must either be Customer Managed CMK or AWS Managed CMK.");
    }
    ServerIdentity there = new ServerIdentity(asked.region(), host.identity().accountId());
    return key == null ? null : TableSettingsRules.keyArn(there, key);
  }

  private GlobalTable override(TableDescriptor table, List<ReplicaUpdate> updates) {
    List<ReplicaUpdate.Settings> all =
        updates.stream().map(each -> Objects.requireNonNull(each.update())).toList();
    GlobalTable global = listing(table, all.stream().map(ReplicaUpdate.Settings::region).toList());
    checkAtRest(table, global);
    for (ReplicaUpdate.Settings asked : all) {
      if (asked.kmsKey() != null) {
        throw ReplicaRules.keyForEachReplica();
      }
      asked.reads().forEach(reads -> quotas.checkOverride(table, reads));
      Member member = Objects.requireNonNull(global.member(asked.region()));
      global =
          global.with(
              member.withOverrides(
                  SettingsChanges.override(
                      global.settings(), member.overrides(), asked, /* isNew= */ false)));
    }
    return global;
  }

  private void delete(TableDescriptor table, String region) throws IOException {
    var _ = leaving(table, region, Member.Status.DELETING);
    Message.Response there = coordination.inspect(region, table.name());
    if (there.standing() != Message.Standing.PRESENT || there.known() == null) {
      throw ApiException.validation(
          "Region %s has lost its replica of table %s. Run 'partita regions remove'"
              .formatted(region, table.name()));
    }
    if (there.isProtected()) {
      throw ApiException.validation(
          "Cannot delete table %s in region %s because it has deletion protection enabled."
                  .formatted(table.name(), region)
              + " Disable deletion protection first.");
    }
    coordination.change(table, (_, present) -> leaving(present, region, Member.Status.DELETING));
  }

  private void disassociate(TableDescriptor table) throws IOException {
    GlobalTable global = disassociating(table);
    for (Member member : global.members()) {
      if (!member.region().equals(host.region())) {
        try {
          coordination.inspect(member.region(), table.name());
        } catch (IOException cutOff) {
          throw ApiException.validation(
              "Replica cannot be disassociated while it is cut off from region " + member.region());
        }
      }
    }
    coordination.change(table, (_, present) -> disassociating(present));
    local.stop(table);
  }

  private GlobalTable disassociating(TableDescriptor table) {
    ReplicationRecord record = table.replication();
    if (record != null && record.disassociationProtected()) {
      throw ApiException.validation(
          "Replica cannot be disassociated because it has disassociation protection enabled. Set"
              + " DisassociationProtectionEnabled to false first.");
    }
    return leaving(table, host.region(), Member.Status.DISASSOCIATING);
  }

  private GlobalTable leaving(TableDescriptor table, String region, Member.Status status) {
    GlobalTable global = listing(table, List.of(region));
    checkAtRest(table, global);
    Member member = Objects.requireNonNull(global.member(region));
    long now = host.serviceMillis();
    for (Member other : global.members()) {
      if (other.number() != member.number()
          && other.source() == member.number()
          && now - other.added() < SOURCE_MILLIS) {
        throw ApiException.validation(
            "Replica cannot be "
                + (status == Member.Status.DELETING ? "deleted" : "disassociated")
                + " because it has acted as a source region for new replica(s) being added to the"
                + " table in the last 24 hours.");
      }
    }
    return global.with(member.withStatus(status));
  }

  /** The global table, which must have replicas in these regions. */
  private static GlobalTable listing(TableDescriptor table, List<String> regions) {
    ReplicationRecord record = table.replication();
    List<String> strangers =
        regions.stream()
            .filter(region -> record == null || record.global().member(region) == null)
            .distinct()
            .toList();
    if (record == null || !strangers.isEmpty()) {
      throw ReplicaRules.notMembers(strangers);
    }
    return record.global();
  }

  private static void checkAtRest(TableDescriptor table, GlobalTable global) {
    if (table.status() != TableStatus.ACTIVE || !global.isAtRest()) {
      throw ReplicaRules.inUse();
    }
  }
}
