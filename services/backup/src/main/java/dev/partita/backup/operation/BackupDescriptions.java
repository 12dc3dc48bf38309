package dev.partita.backup.operation;

import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import dev.partita.base.ShiftableClock;
import dev.partita.engine.operation.table.TableDescriptions;
import dev.partita.engine.operation.table.VectorIndexMembers;
import dev.partita.engine.operation.table.schema.CreateTableRequest;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.IndexProjection;
import dev.partita.model.api.KeySchemaElement;
import dev.partita.model.api.ProvisionedThroughput;
import dev.partita.model.api.SseSpecification;
import dev.partita.model.api.StreamSpecification;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A backup as clients see it. */
record BackupDescriptions(Manifest backup, String arn, ShiftableClock clock) {
  BackupDescriptions(Manifest backup, BackupService service) {
    this(backup, backup.backupArn(), service.engine().serviceClock());
  }

  long createdMillis() {
    return clock.translate(backup.timeline().dating().millis(backup.time()));
  }

  long expiryMillis() {
    return clock.translate(backup.millis()) + Manifest.SYSTEM_RETENTION.toMillis();
  }

  AnswerMembers details() {
    String status =
        switch (backup.state()) {
          case OPEN -> "CREATING";
          case SEALED -> "AVAILABLE";
          case DELETED -> "DELETED";
        };
    return new AnswerMembers()
        .add("BackupArn", arn)
        .add("BackupName", backup.name())
        .add("BackupSizeBytes", backup.table().itemBytes())
        .add("BackupStatus", status)
        .add("BackupType", backup.kind())
        .add("BackupCreationDateTime", BackupOperation.seconds(createdMillis()))
        .add(
            "BackupExpiryDateTime",
            backup.kind() == Manifest.Kind.SYSTEM ? BackupOperation.seconds(expiryMillis()) : null);
  }

  AnswerMembers summary() {
    return withTable(details());
  }

  private AnswerMembers withTable(AnswerMembers members) {
    ArchivedTable table = backup.table();
    return members
        .add("TableName", table.name())
        .add("TableId", table.uuid())
        .add("TableArn", table.arn());
  }

  /** The response of DescribeBackup and DeleteBackup. */
  AnswerMembers response() {
    ArchivedTable table = backup.table();
    CreateTableRequest definition = table.definition();
    AnswerMembers source =
        withTable(new AnswerMembers())
            .add("TableSizeBytes", table.itemBytes())
            .addStructures("KeySchema", key(definition.keySchema()))
            .add("TableCreationDateTime", BackupOperation.seconds(table.createdMillis()))
            .add("ProvisionedThroughput", throughput(definition.provisionedThroughput()))
            .add("OnDemandThroughput", TableDescriptions.onDemand(definition.onDemandThroughput()))
            .add("ItemCount", table.itemCount())
            .add("BillingMode", definition.billingMode());
    return new AnswerMembers()
        .add(
            "BackupDescription",
            new AnswerMembers()
                .add("BackupDetails", details())
                .add("SourceTableDetails", source)
                .add(
                    "SourceTableFeatureDetails",
                    backup.kind() == Manifest.Kind.SYSTEM ? new AnswerMembers() : features(table)));
  }

  private static AnswerMembers features(ArchivedTable table) {
    CreateTableRequest definition = table.definition();
    AnswerMembers features =
        new AnswerMembers()
            .addStructures(
                "LocalSecondaryIndexes",
                each(
                    definition.localSecondaryIndexes(),
                    local -> index(local.indexName(), local.keySchema(), local.projection())))
            .addStructures(
                "GlobalSecondaryIndexes",
                each(
                    definition.globalSecondaryIndexes(),
                    global ->
                        index(global.indexName(), global.keySchema(), global.projection())
                            .add(
                                "ProvisionedThroughput", throughput(global.provisionedThroughput()))
                            .add(
                                "OnDemandThroughput",
                                TableDescriptions.onDemand(global.onDemandThroughput()))));
    features.addStructures(
        "VectorIndexes", each(definition.vectorIndexes(), VectorIndexMembers::describe));
    StreamSpecification stream = definition.streamSpecification();
    if (stream != null) {
      features.add(
          "StreamDescription",
          new AnswerMembers()
              .add("StreamEnabled", true)
              .add("StreamViewType", stream.streamViewType()));
    }
    if (table.timeToLive() != null) {
      features.add(
          "TimeToLiveDescription",
          new AnswerMembers()
              .add("TimeToLiveStatus", "ENABLED")
              .add("AttributeName", table.timeToLive()));
    }
    SseSpecification encryption = definition.sseSpecification();
    if (encryption != null) {
      features.add(
          "SSEDescription",
          new AnswerMembers()
              .add("Status", "ENABLED")
              .add("SSEType", encryption.sseType())
              .add("KMSMasterKeyArn", encryption.kmsMasterKeyId()));
    }
    return features;
  }

  private static AnswerMembers index(
      String name, List<KeySchemaElement> key, IndexProjection projection) {
    return new AnswerMembers()
        .add("IndexName", name)
        .addStructures("KeySchema", key(key))
        .add(
            "Projection",
            new AnswerMembers()
                .add("ProjectionType", projection.projectionType())
                .addTexts("NonKeyAttributes", projection.nonKeyAttributes()));
  }

  private static @Nullable List<AnswerMembers> key(@Nullable List<KeySchemaElement> key) {
    return each(
        key,
        element ->
            new AnswerMembers()
                .add("AttributeName", element.attributeName())
                .add("KeyType", element.keyType()));
  }

  private static AnswerMembers throughput(@Nullable ProvisionedThroughput units) {
    return new AnswerMembers()
        .add("ReadCapacityUnits", units == null ? 0L : units.readCapacityUnits())
        .add("WriteCapacityUnits", units == null ? 0L : units.writeCapacityUnits());
  }

  private static <T> @Nullable List<AnswerMembers> each(
      @Nullable List<T> list, Function<T, AnswerMembers> describe) {
    return list == null ? null : list.stream().map(describe).toList();
  }
}
