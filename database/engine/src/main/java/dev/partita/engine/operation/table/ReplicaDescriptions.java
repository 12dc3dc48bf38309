package dev.partita.engine.operation.table;

import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicaOverrides;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.SharedSettings;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.table.schema.WarmUnits;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.TableStatus;
import java.util.List;

/**
 * The members of a table's description that concern its global table.
 *
 * <p>Source: answers of AWS, October 2026.
 */
public final class ReplicaDescriptions {

  private ReplicaDescriptions() {}

  static void addTo(AnswerMembers description, TableDescriptor table, ReplicationRecord record) {
    description
        .add("TableStatus", status(table))
        .add("GlobalTableVersion", "2019.11.21")
        .addStructures("Replicas", of(record.others(), record.global().settings()))
        .add("DisassociationProtectionEnabled", record.disassociationProtected());
  }

  /** The status that clients see: UPDATING while a replica is being added or removed. */
  public static TableStatus status(TableDescriptor table) {
    ReplicationRecord record = table.replication();
    return table.status() == TableStatus.ACTIVE && record != null && !record.global().isAtRest()
        ? TableStatus.UPDATING
        : table.status();
  }

  /** The ReplicaStatus of a member. */
  public static String status(Member member) {
    return switch (member.status()) {
      case CREATING, COPIED -> "CREATING";
      case ACTIVE -> "ACTIVE";
      case DELETING -> "DELETING";
      case DISASSOCIATING -> "UPDATING";
    };
  }

  static List<AnswerMembers> of(List<Member> members, SharedSettings settings) {
    return members.stream().map(member -> of(member, settings)).toList();
  }

  private static AnswerMembers of(Member member, SharedSettings settings) {
    ReplicaOverrides overrides = member.overrides();
    AnswerMembers replica =
        new AnswerMembers()
            .add("RegionName", member.region())
            .add("ReplicaStatus", status(member))
            .add("KMSMasterKeyId", overrides.kmsKey());
    List<AnswerMembers> indexes =
        settings.globalIndexes().stream()
            .filter(index -> index.vector() == null)
            .map(index ->
                capacity(
                    new AnswerMembers().add("IndexName", index.name()),
                    index.name(),
                    settings,
                    overrides))
            .toList();
    return capacity(replica, SharedSettings.TABLE, settings, overrides)
        .addStructures("GlobalSecondaryIndexes", indexes.isEmpty() ? null : indexes)
        .add(
            "ReplicaTableClassSummary",
            overrides.tableClass() == null
                ? null
                : new AnswerMembers().add("TableClass", overrides.tableClass()))
        .add("GlobalTableSettingsReplicationMode", "ENABLED_WITH_OVERRIDES");
  }

  private static AnswerMembers capacity(
      AnswerMembers to, String name, SharedSettings settings, ReplicaOverrides overrides) {
    Long read = overrides.readUnits().get(name);
    Long maximum = overrides.readMaxima().get(name);
    SharedSettings.Units units = settings.units(name, overrides);
    WarmUnits warm =
        WarmUnits.of(settings.billingMode(), units.read(), units.write(), units.warm());
    return to.add(
            "ProvisionedThroughputOverride",
            read == null ? null : new AnswerMembers().add("ReadCapacityUnits", read))
        .add(
            "OnDemandThroughputOverride",
            maximum == null ? null : new AnswerMembers().add("MaxReadRequestUnits", maximum))
        .add("WarmThroughput", TableDescriptions.warmThroughput(warm, TableStatus.ACTIVE));
  }
}
