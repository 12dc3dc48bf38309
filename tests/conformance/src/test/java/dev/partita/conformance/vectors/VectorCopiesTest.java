package dev.partita.conformance.vectors;

import static dev.partita.conformance.vectors.VectorTable.ALL;
import static dev.partita.conformance.vectors.VectorTable.SCOPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.regions.TestRegions;
import dev.partita.server.setting.Settings;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.ReplicationGroupUpdate;
import software.amazon.awssdk.services.dynamodb.model.VectorDistanceFunction;
import software.amazon.awssdk.services.dynamodb.model.VectorIndex;
import software.amazon.awssdk.services.dynamodb.model.VectorIndexDescription;

/** Vector indexes in backups, recovery and global tables. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class VectorCopiesTest {
  private static final String US = "us-east-1";
  private static final String EU = "eu-west-1";

  private final long seed = Seeds.next("VectorCopiesTest");
  private final TestRegions regions =
      TestRegions.start(settings -> settings.set(Settings.VECTOR_GRAPH_MIN, 1L), US, EU);
  private final DynamoDbClient sdk = regions.client(US);

  @AfterAll
  void stop() {
    regions.close();
  }

  private VectorTable filled(String... indexes) {
    return new VectorTable(() -> sdk, 5, VectorDistanceFunction.EUCLIDEAN, seed)
        .create(indexes)
        .put(IntStream.range(0, 100));
  }

  private static List<String> indexNames(VectorTable table) {
    return table.describe().vectorIndexes().stream()
        .map(VectorIndexDescription::indexName)
        .toList();
  }

  @Test
  void aBackupRestoresAllIndexesOrSome() {
    VectorTable table = filled(ALL, SCOPED);
    String arn =
        sdk.createBackup(r -> r.tableName(table.name).backupName("backup"))
            .backupDetails()
            .backupArn();
    Patience.await(
        "the backup is stored",
        () ->
            sdk.describeBackup(r -> r.backupArn(arn))
                .backupDescription()
                .backupDetails()
                .backupStatusAsString()
                .equals("AVAILABLE"));
    var listed =
        sdk.describeBackup(r -> r.backupArn(arn))
            .backupDescription()
            .sourceTableFeatureDetails()
            .vectorIndexes();
    assertEquals(table.index(SCOPED).searchSchema(), listed.getLast().searchSchema());

    sdk.restoreTableFromBackup(r -> r.backupArn(arn).targetTableName("whole"));
    table.copy("whole", sdk).awaitActive().checkFilters(10, ALL, SCOPED);
    sdk.restoreTableFromBackup(
        r -> r.backupArn(arn).targetTableName("some").vectorIndexOverride(table.index(ALL)));
    assertEquals(List.of(ALL), indexNames(table.copy("some", sdk).awaitActive()));
    sdk.restoreTableFromBackup(
        r -> r.backupArn(arn).targetTableName("none").vectorIndexOverride(List.of()));
    assertEquals(List.of(), indexNames(table.copy("none", sdk).awaitActive()));
    VectorIndex other = table.index(ALL).toBuilder().distanceFunction("COSINE").build();
    DynamoDbException unknown =
        assertThrows(
            DynamoDbException.class,
            () ->
                sdk.restoreTableFromBackup(
                    r -> r.backupArn(arn).targetTableName("other").vectorIndexOverride(other)));
    assertTrue(unknown.getMessage().contains("Index all does not match"), unknown::getMessage);
  }

  @Test
  void recoveryRestoresTheVectorsOfATime() {
    VectorTable table = filled(ALL);
    sdk.updateContinuousBackups(r ->
        r.tableName(table.name)
            .pointInTimeRecoverySpecification(s -> s.pointInTimeRecoveryEnabled(true)));
    awaitRestorable(table, Instant.now());
    VectorTable earlier = table.put(IntStream.range(50, 120)).copy("earlier", sdk);
    Patience.pause();
    Instant time = Instant.ofEpochMilli(System.currentTimeMillis());
    Patience.pause();
    table.put(IntStream.range(0, 200));
    awaitRestorable(table, time);
    sdk.restoreTableToPointInTime(
        r -> r.sourceTableName(table.name).targetTableName("earlier").restoreDateTime(time));
    earlier.awaitActive().checkFilters(10, ALL);
  }

  private void awaitRestorable(VectorTable table, Instant time) {
    Patience.await(
        time + " is archived",
        () -> {
          Instant latest =
              sdk.describeContinuousBackups(r -> r.tableName(table.name))
                  .continuousBackupsDescription()
                  .pointInTimeRecoveryDescription()
                  .latestRestorableDateTime();
          return latest != null && latest.isAfter(time);
        });
  }

  @Test
  void eachReplicaOfAGlobalTableHasTheIndexes() {
    VectorTable table = filled(ALL);
    sdk.updateTable(r ->
        r.tableName(table.name)
            .replicaUpdates(
                ReplicationGroupUpdate.builder().create(c -> c.regionName(EU)).build()));
    Patience.await(
        "the replica is active",
        () ->
            table.describe().replicas().stream()
                .anyMatch(replica -> replica.replicaStatusAsString().equals("ACTIVE")));
    assertFalse(table.awaitActive().describe().replicas().getFirst().hasGlobalSecondaryIndexes());
    VectorTable replica = table.copy(table.name, regions.client(EU)).awaitActive();
    replica.checkFilters(10, ALL);

    replica.add(replica.index(SCOPED));
    replica.put(IntStream.range(100, 150));
    table.items.putAll(replica.items);
    Patience.await(
        "the index has reached both regions",
        () ->
            indexNames(table).size() == 2
                && table.describe().vectorIndexes().getFirst().itemCount() == 150);
    table.awaitActive().checkFilters(10, ALL, SCOPED);
    replica.awaitActive();
    table.drop(ALL);
    Patience.await(
        "the index is deleted everywhere", () -> indexNames(replica).equals(List.of(SCOPED)));
  }
}
