package dev.partita.conformance.regions;

import static dev.partita.conformance.regions.SdkGlobalTable.AP;
import static dev.partita.conformance.regions.SdkGlobalTable.EU;
import static dev.partita.conformance.regions.SdkGlobalTable.US;
import static dev.partita.conformance.regions.SdkGlobalTable.creation;
import static dev.partita.conformance.regions.SdkGlobalTable.deletion;
import static dev.partita.conformance.regions.SdkGlobalTable.hash;
import static dev.partita.conformance.regions.SdkGlobalTable.inUse;
import static dev.partita.conformance.regions.SdkGlobalTable.invalid;
import static dev.partita.conformance.regions.SdkGlobalTable.refused;
import static dev.partita.conformance.regions.SdkGlobalTable.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndexUpdate;
import software.amazon.awssdk.services.dynamodb.model.IndexStatus;
import software.amazon.awssdk.services.dynamodb.model.OperationType;
import software.amazon.awssdk.services.dynamodb.model.ProjectionType;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.model.ReplicaStatus;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.TableClass;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/** Replicas join and leave while links are cut and the server restarts. */
@Tag("slow")
class ReplicaMembershipTest {

  @TempDir private static Path directory;
  private static TestRegions regions;

  @BeforeAll
  static void start() {
    regions = TestRegions.start(builder -> builder.dataDirectory(directory), US, EU, AP);
  }

  @AfterEach
  void heal() {
    regions.heal();
  }

  @AfterAll
  static void stop() {
    regions.close();
  }

  /** The clients do not retry, so each first uses up its connection to the old server. */
  private static void restart() {
    regions.restart(US);
    for (String region : regions.regions()) {
      Patience.await(
          "a new connection",
          () -> {
            try {
              return regions.client(region).listTables().hasTableNames();
            } catch (SdkClientException closed) {
              return false;
            }
          });
    }
  }

  private static String remove(String at, String region, SdkGlobalTable table) {
    String request = "{\"Region\": \"%s\", \"TableName\": \"%s\"}".formatted(region, table.name());
    return TestRegions.parse(regions.post(at, "regions/remove", request)).path("Tables").toString();
  }

  @Test
  void aJoinAndADeletionContinueAfterARestart() {
    SdkGlobalTable table = SdkGlobalTable.of(regions, "resumed", US, EU);
    regions.cut(EU, US);
    table.put(EU, "delayed");
    table.send(US, creation(AP));
    table.await(AP, t -> t.tableStatus() == TableStatus.CREATING);
    assertEquals(ReplicaStatus.CREATING, table.replica(US, AP).replicaStatus());
    assertThrows(ResourceNotFoundException.class, () -> table.put(AP, "early"));
    inUse(() -> table.update(US, r -> r.tableClass(TableClass.STANDARD)));
    inUse(() -> table.send(US, deletion(EU)));
    invalid(
        "Create/Update/Delete of replica is not allowed while the replica is being added to table"
            + " with name: resumed in region ap-south-1",
        () -> table.send(AP, deletion(EU)));
    restart();
    table.awaitMembers(US, EU, AP);
    assertEquals(Set.of("delayed"), table.ids(AP));

    regions.cut(AP, EU);
    table.put(AP, "last");
    table.send(US, deletion(AP));
    table.await(AP, t -> t.tableStatus() == TableStatus.DELETING);
    assertEquals(ReplicaStatus.DELETING, table.replica(US, AP).replicaStatus());
    restart();
    table.awaitMembers(US, EU);
    assertEquals(Set.of("delayed", "last"), table.ids(EU));
    table.awaitGone(AP);
  }

  @Test
  void theFoundingReplicaCanGoAfterADayAndTheNextOneOrdersChanges() {
    SdkGlobalTable table = SdkGlobalTable.of(regions, "founder", US, EU, AP);
    table.shiftClock("25h");
    table.in(US).deleteTable(r -> r.tableName("founder"));
    table.awaitMembers(EU, AP);
    table.awaitGone(US);
    table.update(AP, r -> r.tableClass(TableClass.STANDARD_INFREQUENT_ACCESS));
    table.await(EU, t -> t.tableClassSummary() != null);
  }

  @Test
  void aLostCoordinatorIsRemovedAndReturnsAsARegionalTable() {
    SdkGlobalTable table = SdkGlobalTable.of(regions, "lost", US, EU, AP);
    regions.isolate(US);
    DynamoDbException refused =
        assertThrows(
            DynamoDbException.class,
            () -> table.update(EU, r -> r.tableClass(TableClass.STANDARD)));
    assertEquals(503, refused.statusCode());
    assertTrue(refused.getMessage().contains("partita regions remove"), refused.getMessage());
    // The coordinator goes on alone, so its epoch ends up greater than that of the survivors.
    for (long units = 1; units <= 4; units++) {
      long maximum = units * 100;
      table.update(US, r -> r.onDemandThroughput(o -> o.maxWriteRequestUnits(maximum)));
    }
    table.put(US, "unreplicated");
    assertThrows(IllegalStateException.class, () -> remove(AP, AP, table));
    assertEquals("[\"lost\"]", remove(AP, US, table));
    assertEquals("[]", remove(AP, US, table));
    table.awaitMembers(EU, AP);
    table.update(AP, r -> r.tableClass(TableClass.STANDARD));
    regions.heal();
    table.awaitMembers(US);
    table.put(EU, "later");
    table.awaitIds(AP, Set.of("later"));
    assertEquals(Set.of("unreplicated"), table.ids(US));
    assertNull(table.describe(EU).onDemandThroughput());
    table.awaitMembers(EU, AP);
  }

  @Test
  void twoLostRegionsAreRemovedOneAfterTheOther() {
    SdkGlobalTable table = SdkGlobalTable.of(regions, "survivor", US, EU, AP);
    regions.isolate(AP);
    remove(AP, EU, table);
    remove(AP, US, table);
    table.awaitMembers(AP);
    table.in(AP).deleteTable(r -> r.tableName("survivor"));
    table.awaitGone(AP);
  }

  @Test
  void aMemberThatWasCutOffCatchesUpWithSeveralChanges() {
    SdkGlobalTable table = SdkGlobalTable.of(regions, "behind", US, EU);
    table.put(US, "a");
    createIndex(table, "color");
    table.await(EU, TableDescription::hasGlobalSecondaryIndexes);
    regions.isolate(EU);
    GlobalSecondaryIndexUpdate removal =
        GlobalSecondaryIndexUpdate.builder().delete(d -> d.indexName("index")).build();
    table.update(US, r -> r.globalSecondaryIndexUpdates(removal));
    createIndex(table, "size");
    regions.heal();
    table.await(EU, t -> hasActiveIndex(t, "size"));
  }

  private static void createIndex(SdkGlobalTable table, String key) {
    GlobalSecondaryIndexUpdate index =
        GlobalSecondaryIndexUpdate.builder()
            .create(c ->
                c.indexName("index")
                    .keySchema(hash(key))
                    .projection(p -> p.projectionType(ProjectionType.KEYS_ONLY)))
            .build();
    table.update(US, r -> r.attributeDefinitions(text(key)).globalSecondaryIndexUpdates(index));
    table.await(US, t -> hasActiveIndex(t, key));
  }

  private static boolean hasActiveIndex(TableDescription table, String key) {
    return table.globalSecondaryIndexes().stream()
        .anyMatch(index ->
            index.indexStatus() == IndexStatus.ACTIVE
                && index.keySchema().equals(List.of(hash(key))));
  }

  @Test
  void anExpiryReplicatesAndNamesTheServiceOnlyAtItsOrigin() {
    SdkGlobalTable table = SdkGlobalTable.of(regions, "expiring", AP, EU);
    table
        .in(AP)
        .updateTimeToLive(r ->
            r.tableName("expiring")
                .timeToLiveSpecification(s -> s.attributeName("until").enabled(true)));
    // Later than any clock that another test shifts.
    long until = Instant.now().plus(Duration.ofDays(10)).getEpochSecond();
    Map<String, AttributeValue> item =
        Map.of("id", AttributeValue.fromS("a"), "until", AttributeValue.fromN("" + until));
    table.in(AP).putItem(r -> r.tableName("expiring").item(item));
    table.awaitIds(EU, Set.of("a"));
    regions.post(AP, "test-controls/shift-clock", "{\"By\": \"11d\"}");
    table.awaitIds(EU, Set.of());
    assertEquals("Service", awaitRemoval(table, AP).userIdentity().type());
    assertNull(awaitRemoval(table, EU).userIdentity());
  }

  private static Record awaitRemoval(SdkGlobalTable table, String region) {
    String arn = table.describe(region).latestStreamArn();
    Supplier<Optional<Record>> removal =
        () ->
            regions.records(region, arn).stream()
                .filter(record -> record.eventName() == OperationType.REMOVE)
                .findAny();
    Patience.await("a removal in " + region, () -> removal.get().isPresent());
    return removal.get().orElseThrow();
  }

  @Test
  void disassociationUnderLoadDeliversEveryEarlierWriteAndNoLaterOne() {
    SdkGlobalTable table = SdkGlobalTable.of(regions, "leaving", US, EU, AP);
    invalid(
        "Replica cannot be disassociated because it has disassociation protection enabled. Set"
            + " DisassociationProtectionEnabled to false first.",
        () -> table.disassociate(AP, AP));
    invalid(
        "Disassociate must be sent to the region of the replica: ap-south-1",
        () -> table.disassociate(US, AP));
    table.unprotect(AP);
    assertFalse(table.isProtected(AP));
    assertTrue(table.isProtected(US));
    regions.cut(AP, EU);
    IntStream.range(0, 20).forEach(number -> table.put(AP, "before-" + number));
    invalid(
        "Replica cannot be disassociated while it is cut off from region eu-west-1",
        () -> table.disassociate(AP, AP));
    Set<String> before = table.ids(AP);
    regions.delay(AP, EU, 20);
    table.disassociate(AP, AP);
    AtomicInteger number = new AtomicInteger();
    Patience.await(
        "the replica has left",
        () -> {
          table.put(AP, "during-" + number.incrementAndGet());
          return !table.describe(AP).hasReplicas();
        });
    assertEquals(before, table.ids(US));
    assertEquals(before, table.ids(EU));
    table.put(AP, "after");
    table.awaitMembers(US, EU);
    table.put(US, "others");
    Patience.await("the survivors agree", () -> table.ids(US).equals(table.ids(EU)));
    assertFalse(table.ids(US).contains("after") || table.ids(AP).contains("others"));
    assertTrue(table.describe(AP).streamSpecification().streamEnabled());
  }

  @Test
  void aDisassociationThatCannotDeliverIsRolledBackAndSendsWhatItWithheld() {
    SdkGlobalTable table = SdkGlobalTable.of(regions, "staying", US, EU, AP);
    table.unprotect(AP);
    // The link passes the request's check, but the write of a locked item cannot be merged.
    String name = "{\"TableName\": \"staying\"}";
    regions.post(EU, "test-controls/hold-transactions", name);
    CompletableFuture<?> held =
        CompletableFuture.runAsync(
            () -> table.putAtomically(EU, "locked", "other"), Thread.ofPlatform()::start);
    try {
      regions.awaitHeldTransaction(EU);
      table.put(AP, "locked");
      table.disassociate(AP, AP);
      table.put(AP, "withheld");
      table.awaitIds(US, Set.of("locked"));
      Patience.await(
          "the disassociation ends",
          () -> {
            regions.post(AP, "test-controls/shift-clock", "{\"By\": \"6m\"}");
            return table.describe(AP).tableStatus() == TableStatus.ACTIVE;
          });
    } finally {
      regions.post(EU, "test-controls/release-transactions", name);
    }
    held.join();
    table.put(AP, "kept");
    table.awaitMembers(US, EU, AP);
    for (String region : regions.regions()) {
      table.awaitIds(region, Set.of("locked", "other", "withheld", "kept"));
    }
  }
}
