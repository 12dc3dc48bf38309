package dev.partita.engine.operation.table;

import dev.partita.engine.metadata.SharedSettings;
import dev.partita.engine.operation.table.schema.ReplicaUpdate;
import dev.partita.model.api.TableClass;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The structures within UpdateTable's ReplicaUpdates. */
final class ReplicaMembers {

  private ReplicaMembers() {}

  static StructureBinding<ReplicaUpdate> update(Slots slots) {
    Slot<ReplicaUpdate.Settings> create = slots.structure("Create", ReplicaMembers::settings);
    Slot<ReplicaUpdate.Settings> update = slots.structure("Update", ReplicaMembers::settings);
    Slot<String> delete = slots.structure("Delete", inner -> inner.string("RegionName")::require);
    Slot<ReplicaUpdate.Disassociation> disassociate =
        slots.structure("Disassociate", ReplicaMembers::disassociation);
    return input ->
        new ReplicaUpdate(
            create.get(input), update.get(input), delete.get(input), disassociate.get(input));
  }

  private static StructureBinding<ReplicaUpdate.Disassociation> disassociation(Slots slots) {
    Slot<String> region = slots.string("RegionName");
    Slot<ReplicaUpdate.DisassociationMode> mode =
        slots.enumeration("DisassociationMode", ReplicaUpdate.DisassociationMode.values());
    return input -> new ReplicaUpdate.Disassociation(region.require(input), mode.require(input));
  }

  private static StructureBinding<ReplicaUpdate.Settings> settings(Slots slots) {
    Slot<String> region = slots.string("RegionName");
    Slot<String> key = slots.string("KMSMasterKeyId");
    Slot<TableClass> tableClass = slots.enumeration("TableClassOverride", TableClass.values());
    StructureBinding<ReplicaUpdate.Reads> table = reads(slots, _ -> SharedSettings.TABLE);
    Slot<List<ReplicaUpdate.Reads>> indexes =
        slots.list(
            "GlobalSecondaryIndexes", inner -> reads(inner, inner.string("IndexName")::require));
    return input -> {
      List<ReplicaUpdate.Reads> all = new ArrayList<>();
      ReplicaUpdate.Reads own = table.bind(input);
      if (own.units() != null || own.maximum() != null) {
        all.add(own);
      }
      all.addAll(Objects.requireNonNullElse(indexes.get(input), List.of()));
      return new ReplicaUpdate.Settings(
          region.require(input), key.get(input), tableClass.get(input), List.copyOf(all));
    };
  }

  private static StructureBinding<ReplicaUpdate.Reads> reads(
      Slots slots, StructureBinding<String> name) {
    Slot<Optional<Long>> units =
        slots.structure(
            "ProvisionedThroughputOverride", inner -> number(inner, "ReadCapacityUnits"));
    Slot<Optional<Long>> maximum =
        slots.structure(
            "OnDemandThroughputOverride", inner -> number(inner, "MaxReadRequestUnits"));
    return input ->
        new ReplicaUpdate.Reads(
            name.bind(input),
            Optional.ofNullable(units.get(input)).flatMap(given -> given).orElse(null),
            Optional.ofNullable(maximum.get(input)).flatMap(given -> given).orElse(null));
  }

  private static StructureBinding<Optional<Long>> number(Slots slots, String member) {
    Slot<Long> number = slots.longInteger(member);
    return input -> Optional.ofNullable(number.get(input));
  }
}
