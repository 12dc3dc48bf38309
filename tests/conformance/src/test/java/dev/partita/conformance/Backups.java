package dev.partita.conformance;

import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;
import software.amazon.awssdk.services.dynamodb.model.PointInTimeRecoveryDescription;

/** Backs up and restores tables with the SDK. */
record Backups(DynamoDbClient sdk) {
  String create(String table) {
    return sdk.createBackup(r -> r.tableName(table).backupName("backup"))
        .backupDetails()
        .backupArn();
  }

  BackupStatus status(String arn) {
    return sdk.describeBackup(r -> r.backupArn(arn))
        .backupDescription()
        .backupDetails()
        .backupStatus();
  }

  void awaitAvailable(String arn) {
    Patience.await("the backup is stored", () -> status(arn) == BackupStatus.AVAILABLE);
  }

  String startRestore(String arn) {
    return sdk.restoreTableFromBackup(r -> r.backupArn(arn).targetTableName(Tables.name()))
        .tableDescription()
        .tableName();
  }

  /** Restores to a time, or to the latest one if it is null. */
  String startRestore(String table, Instant time) {
    return sdk.restoreTableToPointInTime(r ->
            r.sourceTableName(table)
                .targetTableName(Tables.name())
                .restoreDateTime(time)
                .useLatestRestorableTime(time == null))
        .tableDescription()
        .tableName();
  }

  void enableRecovery(String table, int days) {
    sdk.updateContinuousBackups(r ->
        r.tableName(table)
            .pointInTimeRecoverySpecification(
                s -> s.pointInTimeRecoveryEnabled(true).recoveryPeriodInDays(days)));
  }

  PointInTimeRecoveryDescription window(String table) {
    return sdk.describeContinuousBackups(r -> r.tableName(table))
        .continuousBackupsDescription()
        .pointInTimeRecoveryDescription();
  }

  void awaitArchived(String table, Instant time) {
    Patience.await(
        time + " is archived", () -> window(table).latestRestorableDateTime().isAfter(time));
  }

  /** All items, once the table is ACTIVE. */
  Set<Map<String, AttributeValue>> items(String table) {
    Tables.awaitActive(sdk, table);
    return sdk.scanPaginator(r -> r.tableName(table).consistentRead(true)).items().stream()
        .collect(Collectors.toSet());
  }

  void put(String table, String key, String value) {
    sdk.putItem(r ->
        r.tableName(table)
            .item(
                Values.item(
                    "p",
                    Values.string(key),
                    "g",
                    Values.string("all"),
                    "v",
                    Values.string(value))));
  }

  /** A millisecond between the previous write and the next. */
  static Instant moment() {
    Patience.pause();
    Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
    Patience.pause();
    return now;
  }

  /** Text that does not compress. */
  static String noise(Random random, int length) {
    byte[] bytes = new byte[length * 3 / 4];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }
}
