package dev.partita.engine.operation.table;

import dev.partita.base.Clock;
import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.controlplane.TableChange;
import dev.partita.engine.controlplane.TableMaker;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TableSettings;
import dev.partita.engine.operation.table.schema.GlobalIndexUpdates;
import dev.partita.engine.operation.table.schema.IndexThroughputRules;
import dev.partita.engine.operation.table.schema.ReplicaRules;
import dev.partita.engine.operation.table.schema.ReplicaUpdate;
import dev.partita.engine.operation.table.schema.StreamRules;
import dev.partita.engine.operation.table.schema.TableSettingsRules;
import dev.partita.engine.operation.table.schema.ThroughputQuotas;
import dev.partita.engine.operation.table.schema.UpdateTableRequest;
import dev.partita.engine.operation.table.schema.UpdateTableRules;
import dev.partita.engine.operation.table.schema.VectorIndexUpdates;
import dev.partita.engine.router.RequestRouter;
import dev.partita.engine.router.TableCounts;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.GlobalSecondaryIndexUpdate;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.Operation;
import dev.partita.model.api.TableClass;
import dev.partita.model.api.TableStatus;
import dev.partita.model.api.WarmThroughput;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** UpdateTable. */
public final class UpdateTable implements Operation<UpdateTableRequest> {
  private final RequestRouter router;
  private final Replicas replicas;
  private final RunningUpdates updates;
  private final ControlPlane controlPlane;
  private final TableDescriptions descriptions;
  private final TableSettingsRules settingsRules;
  private final ThroughputQuotas quotas;
  private final Clock clock;

  private enum Consistency {
    EVENTUAL,
    STRONG
  }

  /** Passes the changes of global tables to {@code replicas}. */
  public UpdateTable(
      RequestRouter router,
      ControlPlane controlPlane,
      TableDescriptions descriptions,
      TableSettingsRules settingsRules,
      ThroughputQuotas quotas,
      Clock clock,
      Replicas replicas,
      RunningUpdates updates) {
    this.updates = updates;
    this.replicas = replicas;
    this.router = router;
    this.controlPlane = controlPlane;
    this.descriptions = descriptions;
    this.settingsRules = settingsRules;
    this.quotas = quotas;
    this.clock = clock;
  }

  @Override
  public String name() {
    return "UpdateTable";
  }

  @Override
  public boolean changesTables() {
    return true;
  }

  @Override
  public StructureBinding<UpdateTableRequest> bind(Slots slots) {
    TableMembers settings = new TableMembers(slots);
    Slot<List<GlobalSecondaryIndexUpdate>> globalIndexUpdates =
        slots.list("GlobalSecondaryIndexUpdates", IndexMembers::globalUpdate);
    var vectorIndexUpdates = slots.list("VectorIndexUpdates", VectorIndexMembers::update);
    Slot<List<ReplicaUpdate>> replicaUpdates = slots.list("ReplicaUpdates", ReplicaMembers::update);
    Slot<Consistency> consistency =
        slots.enumeration("MultiRegionConsistency", Consistency.values());
    slots.refuse("GlobalTableWitnessUpdates");
    Slot<Boolean> protection = slots.bool("DisassociationProtectionEnabled");
    return input -> {
      if (consistency.get(input) == Consistency.STRONG) {
        throw ApiException.invalidValues(
            "Partita does not support MultiRegionConsistency STRONG yet");
      }
      return new UpdateTableRequest(
          settings.tableName.require(input),
          settings.definitions.get(input),
          settings.billingMode.get(input),
          settings.provisioned.get(input),
          globalIndexUpdates.get(input),
          settings.stream.get(input),
          settings.encryption.get(input),
          settings.tableClass.get(input),
          settings.deletionProtection.get(input),
          unlessEmpty(settings.warm.get(input), new WarmThroughput(null, null)),
          unlessEmpty(settings.onDemand.get(input), new OnDemandThroughput(null, null)),
          replicaUpdates.get(input),
          protection.get(input),
          vectorIndexUpdates.get(input));
    };
  }

  /** As on AWS, a structure without members counts as absent. */
  private static <T> @Nullable T unlessEmpty(@Nullable T structure, T empty) {
    return empty.equals(structure) ? null : structure;
  }

  @Override
  public void execute(UpdateTableRequest request, ApiCallback callback) {
    UpdateTableRules.check(request);
    descriptions.count(request.tableName(), callback, counts -> update(request, counts, callback));
  }

  private void update(UpdateTableRequest request, TableCounts counts, ApiCallback callback) {
    String name = request.tableName();
    List<ReplicaUpdate> replicaUpdates = request.replicaUpdates();
    Boolean protection = request.disassociationProtectionEnabled();
    try {
      if (replicaUpdates != null) {
        replicas.update(
            descriptions.identity(),
            name,
            replicaUpdates,
            table -> descriptions.of(table, counts),
            callback);
      } else if (protection != null) {
        controlPlane.submit(name, _ -> protect(name, protection, counts), callback);
      } else if (request.deletionProtectionEnabled() != null) {
        controlPlane.submit(name, maker -> decide(request, counts, maker), callback);
      } else {
        replicas.submit(name, maker -> decide(request, counts, maker), callback);
      }
    } catch (ApiException refused) {
      callback.failed(refused.error());
    }
  }

  private TableChange decide(UpdateTableRequest request, TableCounts counts, TableMaker maker) {
    TableDescriptor table = ExistingTables.findLoaded(router, request.tableName());
    ReplicaRules.checkStream(table, request.streamSpecification());
    checkReplicasAtRest(table);
    GlobalIndexUpdates indexUpdates =
        new GlobalIndexUpdates(table, request, quotas.partitionLimits());
    VectorIndexUpdates.checkNames(table, request);
    indexUpdates.checkOneAtATime();
    indexUpdates.checkNotDeleted();
    boolean changesNothing = changesNothing(table, request);
    updates.checkUpdate(table, request, changesNothing);
    // Tests may shift it, to see what AWS allows tomorrow.
    long now = quotas.now();
    TableDescriptor changed =
        changesNothing ? table : changed(table, request, indexUpdates, maker, now);
    quotas.check(table, changed);
    if (changed.status() != table.status()) {
      updates.start(table, request);
    }
    return new TableChange(
        changed, new ChangeResponses(descriptions).updated(table, changed, request, counts, now));
  }

  /** Whether the request only repeats the class or the billing mode. */
  private static boolean changesNothing(TableDescriptor table, UpdateTableRequest request) {
    ReplicationRecord record = table.replication();
    if (request.tableClass() != null && record != null && record.isReplicated()) {
      return false; // It ends the overrides of the replicas.
    }
    TableSettings present = table.settings();
    return UpdateTableRules.count(request) == 1
        && (request.billingMode() == present.billingMode()
            || request.tableClass()
                == Objects.requireNonNullElse(present.tableClass(), TableClass.STANDARD));
  }

  private TableChange protect(String name, boolean enabled, TableCounts counts) {
    TableDescriptor table = ExistingTables.findLoaded(router, name);
    ReplicationRecord record = table.replication();
    if (record == null) {
      throw ApiException.validation(
          "DisassociationProtectionEnabled can only be set on a replica of a global table");
    }
    checkReplicasAtRest(table);
    return change(
        table.withDerived(table.derived().withReplication(record.withProtection(enabled))), counts);
  }

  /** The other regions may show this replica as ACTIVE a moment before it learns of that. */
  private static void checkReplicasAtRest(TableDescriptor table) {
    ReplicationRecord record = table.replication();
    if (record != null
        && !record.global().isAtRest()
        && record.self().status() != Member.Status.COPIED) {
      throw ReplicaRules.inUse();
    }
  }

  private TableChange change(TableDescriptor changed, TableCounts counts) {
    return new TableChange(
        changed, new AnswerMembers().add("TableDescription", descriptions.of(changed, counts)));
  }

  private TableDescriptor changed(
      TableDescriptor table,
      UpdateTableRequest request,
      GlobalIndexUpdates indexUpdates,
      TableMaker maker,
      long now) {
    TableSettings before = table.settings();
    TableSettings settings = settingsRules.update(table, request, now);
    IndexThroughputRules.Billing billing =
        new IndexThroughputRules.Billing(before.billingMode(), settings.billingMode(), now);
    DerivedData derived = indexUpdates.apply(billing, maker);
    TableDescriptor changed =
        VectorIndexUpdates.apply(table.withSettings(settings).withDerived(derived), request, maker);
    if (request.streamSpecification() != null) {
      changed =
          changed.withDerived(
              StreamRules.update(
                  changed, request.streamSpecification(), maker, clock.wallMillis()));
    }
    boolean keepsStatus =
        request.warmThroughput() != null
            || request.deletionProtectionEnabled() != null
            || request.sseSpecification() != null
            || (request.onDemandThroughput() != null
                && before.billingMode() == settings.billingMode())
            || indexUpdates.changeThroughputOnly();
    return keepsStatus ? changed : changed.withStatus(TableStatus.UPDATING);
  }
}
