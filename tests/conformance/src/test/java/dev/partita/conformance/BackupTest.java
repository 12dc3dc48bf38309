package dev.partita.conformance;

import static dev.partita.conformance.Values.item;
import static dev.partita.conformance.Values.string;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;
import software.amazon.awssdk.services.dynamodb.model.BackupTypeFilter;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.InvalidRestoreTimeException;

/** The API of backups and point-in-time recovery. */
@ExtendWith(SharedServer.class)
class BackupTest {
  @Test
  void aBackupRestoresTheItemsAndIndexesOfItsMoment(Server server) {
    DynamoDbClient sdk = server.sdk();
    Backups backups = new Backups(sdk);
    String table = Tables.withGlobalIndex(sdk);
    backups.put(table, "small", "1");
    backups.put(table, "large", Backups.noise(new Random(1), 409_000));
    var expected = backups.items(table);
    String arn = backups.create(table);
    backups.put(table, "small", "2");
    sdk.deleteTable(r -> r.tableName(table));
    backups.awaitAvailable(arn);
    var described = sdk.describeBackup(r -> r.backupArn(arn)).backupDescription();
    assertEquals(2, described.sourceTableDetails().itemCount());
    assertEquals(
        "byG",
        described.sourceTableFeatureDetails().globalSecondaryIndexes().getFirst().indexName());

    String restored = backups.startRestore(arn);
    assertEquals(expected, backups.items(restored));
    assertEquals(2, Tables.foundByG(sdk, restored, "all").size());
    assertNull(sdk.describeTable(r -> r.tableName(restored)).table().restoreSummary());
    backups.put(restored, "new", "3");
    assertEquals(3, backups.items(restored).size());

    var plain =
        sdk.restoreTableFromBackup(r ->
                r.backupArn(arn)
                    .targetTableName(Tables.name())
                    .globalSecondaryIndexOverride(List.of())
                    .billingModeOverride(BillingMode.PROVISIONED)
                    .provisionedThroughputOverride(
                        t -> t.readCapacityUnits(3L).writeCapacityUnits(4L)))
            .tableDescription();
    assertEquals(arn, plain.restoreSummary().sourceBackupArn());
    assertFalse(plain.hasGlobalSecondaryIndexes());
    assertEquals(4, plain.provisionedThroughput().writeCapacityUnits());
    assertEquals(expected, backups.items(plain.tableName()));
  }

  @Test
  void backupsAreListedInPagesUntilDeleted(Server server) {
    DynamoDbClient sdk = server.sdk();
    Backups backups = new Backups(sdk);
    String table = Tables.withPartitionKey(sdk);
    String first = backups.create(table);
    String second = backups.create(table);
    assertEquals(first, sdk.listBackups(r -> r.tableName(table).limit(1)).lastEvaluatedBackupArn());
    assertEquals(
        BackupStatus.DELETED,
        sdk.deleteBackup(r -> r.backupArn(first))
            .backupDescription()
            .backupDetails()
            .backupStatus());
    var rest = sdk.listBackups(r -> r.tableName(table).limit(1).exclusiveStartBackupArn(first));
    assertEquals(second, rest.backupSummaries().getFirst().backupArn());
    assertNull(rest.lastEvaluatedBackupArn());
    Instant created = rest.backupSummaries().getFirst().backupCreationDateTime();
    assertEquals(
        1,
        sdk.listBackups(r -> r.tableName(table).timeRangeLowerBound(created))
            .backupSummaries()
            .size());
    assertEquals(
        List.of(),
        sdk.listBackups(r -> r.tableName(table).timeRangeUpperBound(created)).backupSummaries());
    String restore = "{'BackupArn':'" + second + "','TargetTableName':";
    String toTime = "{'SourceTableName':'@T','TargetTableName':'other'";
    new Refusals(server.raw(), table)
        .error(
            "DescribeBackup",
            "{'BackupArn':'" + first + "'}",
            "400 BackupNotFoundException: Backup not found: " + first)
        .error(
            "DeleteBackup",
            "{'BackupArn':'" + second.replace(":000000000000:", ":111111111111:") + "'}",
            "400 AccessDeniedException: Access is denied")
        .invalid("DescribeBackup", "{'BackupArn':'" + "x".repeat(40) + "'}", "Invalid Backup ARN")
        .error(
            "CreateBackup",
            "{'TableName':'absent','BackupName':'name'}",
            "400 TableNotFoundException: Table not found: absent")
        .error(
            "RestoreTableFromBackup",
            restore + "'@T'}",
            "400 TableAlreadyExistsException: Table already exists: @T")
        .invalidWith(
            "RestoreTableFromBackup",
            restore + "'other','BillingModeOverride':'PROVISIONED'}",
            "Must override ProvisionedThroughput")
        .invalidWith(
            "RestoreTableFromBackup",
            restore
                + "'other','LocalSecondaryIndexOverride':[{'IndexName':'new','Projection':{},"
                + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}]}",
            "Index new does not match a secondary index")
        .invalidWith("RestoreTableToPointInTime", toTime + "}", "Either one of RestoreDateTime")
        .error(
            "RestoreTableToPointInTime",
            toTime + ",'UseLatestRestorableTime':true}",
            "400 PointInTimeRecoveryUnavailableException: Point in time recovery is not enabled"
                + " for table '@T'")
        .verify();
  }

  @Test
  void recoveryRestoresEveryMomentAndTheDeletedTable(Server server) {
    DynamoDbClient sdk = server.sdk();
    Backups backups = new Backups(sdk);
    String table = Tables.withPartitionKey(sdk);
    backups.put(table, "0", "before");
    backups.enableRecovery(table, 7);
    assertEquals(7, backups.window(table).recoveryPeriodInDays());
    Instant earliest = backups.window(table).earliestRestorableDateTime();
    Map<Instant, Set<Map<String, AttributeValue>>> states =
        new TreeMap<>(Map.of(earliest, backups.items(table)));
    Patience.pause();
    Random random = new Random(1);
    for (int step = 0; step < 10; step++) {
      backups.put(table, "" + random.nextInt(4), "v" + step);
      sdk.deleteItem(r -> r.tableName(table).key(item("p", string("" + random.nextInt(8)))));
      states.put(Backups.moment(), backups.items(table));
    }
    backups.awaitArchived(table, Backups.moment());
    states.forEach((time, items) ->
        assertEquals(items, backups.items(backups.startRestore(table, time)), time.toString()));
    for (Instant outside : List.of(earliest.minusSeconds(1), earliest.plusSeconds(3_600))) {
      String message =
          assertThrows(
                  InvalidRestoreTimeException.class, () -> backups.startRestore(table, outside))
              .awsErrorDetails()
              .errorMessage();
      assertTrue(message.endsWith("Z' for table '" + table + "'"), message);
    }

    backups.put(table, "last", "write");
    var last = backups.items(table);
    sdk.deleteTable(r -> r.tableName(table));
    Tables.awaitGone(sdk, table);
    var system =
        sdk.listBackups(r -> r.tableName(table).backupType(BackupTypeFilter.SYSTEM))
            .backupSummaries()
            .getFirst();
    assertEquals(table + "$DeletedTableBackup", system.backupName());
    assertEquals(last, backups.items(backups.startRestore(system.backupArn())));
    new Refusals(server.raw(), table)
        .invalidWith(
            "DeleteBackup",
            "{'BackupArn':'" + system.backupArn() + "'}",
            "not allowed to delete the system backup")
        .verify();
  }
}
