package dev.partita.engine.operation.table;

import dev.partita.base.Clock;
import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.controlplane.TableChange;
import dev.partita.engine.controlplane.TableMaker;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TableSettings;
import dev.partita.engine.operation.table.schema.GlobalIndexUpdates;
import dev.partita.engine.operation.table.schema.IndexThroughputRules;
import dev.partita.engine.operation.table.schema.StreamRules;
import dev.partita.engine.operation.table.schema.TableSettingsRules;
import dev.partita.engine.operation.table.schema.ThroughputQuotas;
import dev.partita.engine.operation.table.schema.UpdateTableRequest;
import dev.partita.engine.operation.table.schema.UpdateTableRules;
import dev.partita.engine.router.RequestRouter;
import dev.partita.engine.router.TableCounts;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.GlobalSecondaryIndexUpdate;
import dev.partita.model.api.Operation;
import dev.partita.model.api.TableStatus;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.List;

/** UpdateTable. */
public final class UpdateTable implements Operation<UpdateTableRequest> {
  private final RequestRouter router;
  private final ControlPlane controlPlane;
  private final TableDescriptions descriptions;
  private final TableSettingsRules settingsRules;
  private final ThroughputQuotas quotas;
  private final Clock clock;

  public UpdateTable(
      RequestRouter router,
      ControlPlane controlPlane,
      TableDescriptions descriptions,
      TableSettingsRules settingsRules,
      ThroughputQuotas quotas,
      Clock clock) {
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
    slots.refuseList("VectorIndexUpdates");
    slots.refuse("ReplicaUpdates");
    slots.refuse("MultiRegionConsistency");
    slots.refuse("GlobalTableWitnessUpdates");
    slots.refuse("DisassociationProtectionEnabled");
    return input ->
        new UpdateTableRequest(
            settings.tableName.require(input),
            settings.definitions.get(input),
            settings.billingMode.get(input),
            settings.provisioned.get(input),
            globalIndexUpdates.get(input),
            settings.stream.get(input),
            settings.encryption.get(input),
            settings.tableClass.get(input),
            settings.deletionProtection.get(input),
            settings.warm.get(input),
            settings.onDemand.get(input));
  }

  @Override
  public void execute(UpdateTableRequest request, ApiCallback callback) {
    UpdateTableRules.check(request);
    descriptions.count(request.tableName(), callback, counts -> update(request, counts, callback));
  }

  private void update(UpdateTableRequest request, TableCounts counts, ApiCallback callback) {
    controlPlane.submit(
        request.tableName(),
        maker -> {
          TableDescriptor table = ExistingTables.findLoaded(router, request.tableName());
          GlobalIndexUpdates indexUpdates =
              new GlobalIndexUpdates(table, request, quotas.partitionLimits());
          indexUpdates.checkOneAtATime();
          ExistingTables.checkChangeable(table);
          // Tests may shift it, to see what AWS allows tomorrow.
          long now = quotas.now();
          TableDescriptor changed = changed(table, request, indexUpdates, maker, now);
          quotas.check(table, changed);
          return new TableChange(
              changed,
              new AnswerMembers().add("TableDescription", descriptions.of(changed, counts)));
        },
        callback);
  }

  private TableDescriptor changed(
      TableDescriptor table,
      UpdateTableRequest request,
      GlobalIndexUpdates indexUpdates,
      TableMaker maker,
      long now) {
    TableSettings before = table.settings();
    TableSettings settings = settingsRules.update(before, request, now);
    IndexThroughputRules.Billing billing =
        new IndexThroughputRules.Billing(before.billingMode(), settings.billingMode(), now);
    DerivedData derived = indexUpdates.apply(billing, maker);
    TableDescriptor changed = table.withSettings(settings).withDerived(derived);
    if (request.streamSpecification() != null) {
      changed =
          changed.withDerived(
              StreamRules.update(
                  changed, request.streamSpecification(), maker, clock.wallMillis()));
    }
    boolean staysActive =
        request.warmThroughput() != null
            || request.deletionProtectionEnabled() != null
            || indexUpdates.changeThroughputOnly();
    return changed.withStatus(staysActive ? TableStatus.ACTIVE : TableStatus.UPDATING);
  }
}
