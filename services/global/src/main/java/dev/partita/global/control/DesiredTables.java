package dev.partita.global.control;

import dev.partita.engine.controlplane.TableDraft;
import dev.partita.engine.controlplane.TableMaker;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.GlobalIndexDraft;
import dev.partita.engine.metadata.GlobalTable;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.IndexDraft;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.PropagatedIndexDraft;
import dev.partita.engine.metadata.ReplicaOverrides;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.SharedSettings;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TableSettings;
import dev.partita.engine.metadata.Throughput;
import dev.partita.engine.metadata.ThroughputChanges;
import dev.partita.engine.metadata.TimeToLive;
import dev.partita.engine.metadata.VectorIndexDraft;
import dev.partita.engine.operation.table.schema.StreamRules;
import dev.partita.engine.operation.table.schema.TableSettingsRules;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.StreamSpecification;
import dev.partita.model.api.TableClass;
import dev.partita.model.api.TableStatus;
import dev.partita.model.api.TimeToLiveStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Derives this region's table from the desired state of its global table. */
final class DesiredTables {

  private static final int PARTITIONS_MAX = 1_000;

  private final ControlHost host;

  DesiredTables(ControlHost host) {
    this.host = host;
  }

  /** The table of a joining member. It gets its stream and time to live when it is filled. */
  TableDescriptor create(TableMaker maker, String name, GlobalTable global, Member self) {
    SharedSettings shared = global.settings();
    long now = host.clock().wallMillis();
    boolean onDemand = shared.billingMode() == BillingMode.PAY_PER_REQUEST;
    TableSettings settings =
        settings(TableSettings.onDemand(onDemand ? List.of(now) : List.of()), shared, self);
    List<IndexDraft> indexes = new ArrayList<>();
    shared.localIndexes().forEach(index -> indexes.add(new LocalIndex(index)));
    shared.globalIndexes().forEach(index -> indexes.add(draft(index, shared, self)));
    int partitions =
        Math.max(
            Math.min(self.partitions(), PARTITIONS_MAX),
            host.capacities()
                .settings()
                .partitionsFor(
                    shared.billingMode(),
                    settings.readCapacityUnits(),
                    settings.writeCapacityUnits()));
    TableDescriptor table =
        maker.table(
            new TableDraft(name, shared.key(), settings, Map.of(), partitions, indexes, null, now));
    return table.withDerived(
        table
            .derived()
            .withReplication(
                new ReplicationRecord(
                    global,
                    self.number(),
                    /* filling= */ true,
                    /* disassociationProtected= */ true,
                    /* stop= */ 0)));
  }

  /**
   * The table with {@code record}, and as close to the desired state as it can get now. An index or
   * a time to live that has to end before it starts anew takes another call.
   */
  TableDescriptor follow(TableMaker maker, TableDescriptor present, ReplicationRecord record) {
    TableDescriptor table = present.withDerived(present.derived().withReplication(record));
    Member self = record.self();
    if (self.status() == Member.Status.DELETING) {
      return table.withStatus(TableStatus.DELETING);
    }
    if (record.filling() || table.status() == TableStatus.DELETING) {
      return table;
    }
    SharedSettings shared = record.global().settings();
    TableDescriptor changed =
        table.withDerived(withTimeToLive(withStream(maker, table, shared), shared));
    if (!table.servesItems()) {
      return changed;
    }
    changed =
        changed
            .withSettings(settings(table.settings(), shared, self))
            .withDerived(changed.derived().withIndexes(indexes(maker, table, shared, self)));
    boolean isUpdate =
        !changed.settings().equals(table.settings())
            || changed.indexes().size() != table.indexes().size();
    return isUpdate ? changed.withStatus(TableStatus.UPDATING) : changed;
  }

  private DerivedData withStream(TableMaker maker, TableDescriptor table, SharedSettings shared) {
    return table.derived().enabledStream() != null
        ? table.derived()
        : StreamRules.update(
            table,
            new StreamSpecification(true, shared.stream()),
            maker,
            host.clock().wallMillis());
  }

  private DerivedData withTimeToLive(DerivedData derived, SharedSettings shared) {
    TimeToLive present = derived.timeToLive();
    String wanted = shared.timeToLiveAttribute();
    long now = host.clock().wallMillis();
    if (present != null && present.marksItems()) {
      return present.attribute().equals(wanted)
          ? derived
          : derived.withTimeToLive(
              new TimeToLive(present.attribute(), TimeToLiveStatus.DISABLING, now));
    }
    return wanted == null || (present != null && present.isChanging())
        ? derived
        : derived.withTimeToLive(new TimeToLive(wanted, TimeToLiveStatus.ENABLING, now));
  }

  private List<Index> indexes(
      TableMaker maker, TableDescriptor table, SharedSettings shared, Member self) {
    List<Index> indexes = new ArrayList<>();
    for (Index index : table.indexes()) {
      indexes.add(
          index instanceof PropagatedIndex own && own.followsChanges()
              ? index(own, shared, self)
              : index);
    }
    for (IndexDefinition wanted : shared.globalIndexes()) {
      if (table.index(wanted.name()) == null) {
        indexes.add(maker.index(table, draft(wanted, shared, self)));
      }
    }
    return indexes;
  }

  private PropagatedIndex index(PropagatedIndex index, SharedSettings shared, Member self) {
    if (!shared.globalIndexes().contains(SharedSettings.definition(index))) {
      return index.withStatus(IndexStatus.DELETING, false);
    }
    if (!(index instanceof GlobalIndex present)) {
      return index;
    }
    SharedSettings.Units units = shared.units(present.name(), self.overrides());
    return present.withThroughput(
        units.read(),
        units.write(),
        changes(Throughput.of(present), units),
        units.onDemand(),
        units.warm());
  }

  private PropagatedIndexDraft draft(IndexDefinition index, SharedSettings shared, Member self) {
    if (index.vector() != null) {
      return new VectorIndexDraft(index.name(), index.key(), index.projection(), index.vector());
    }
    SharedSettings.Units units = shared.units(index.name(), self.overrides());
    return new GlobalIndexDraft(
            index.name(),
            index.key(),
            index.projection(),
            units.read(),
            units.write(),
            units.onDemand(),
            units.warm(),
            /* partitionCount= */ 1)
        .sizedFor(host.capacities().settings(), shared.billingMode());
  }

  private TableSettings settings(TableSettings present, SharedSettings shared, Member self) {
    ReplicaOverrides overrides = self.overrides();
    SharedSettings.Units units = shared.units(SharedSettings.TABLE, overrides);
    long now = host.serviceMillis();
    TableClass tableClass =
        overrides.tableClass() == null ? shared.tableClass() : overrides.tableClass();
    boolean becomesOnDemand =
        shared.billingMode() == BillingMode.PAY_PER_REQUEST
            && present.billingMode() != BillingMode.PAY_PER_REQUEST;
    return new TableSettings(
        shared.billingMode(),
        units.read(),
        units.write(),
        changes(Throughput.of(present), units),
        becomesOnDemand
            ? Stream.concat(Stream.of(now), present.toOnDemand().stream())
                .limit(TableSettings.SWITCHES_KEPT)
                .toList()
            : present.toOnDemand(),
        units.onDemand(),
        units.warm(),
        tableClass,
        tableClass == present.tableClass() ? present.tableClassUpdated() : now,
        shared.sseType(),
        shared.sseType() == null
            ? null
            : TableSettingsRules.keyArn(host.identity(), overrides.kmsKey()),
        present.deletionProtectionEnabled(),
        present.insights(),
        present.classChangesAfter(tableClass, now));
  }

  private ThroughputChanges changes(Throughput present, SharedSettings.Units units) {
    if (present.writeUnits() == 0 || units.write() == 0) {
      return present.changes();
    }
    return present
        .changes()
        .with(
            units.read() > present.readUnits() || units.write() > present.writeUnits(),
            units.read() < present.readUnits() || units.write() < present.writeUnits(),
            host.serviceMillis());
  }
}
