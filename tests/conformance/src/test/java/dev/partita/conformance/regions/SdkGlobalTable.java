package dev.partita.conformance.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.CreateReplicationGroupMemberAction;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ReplicaDescription;
import software.amazon.awssdk.services.dynamodb.model.ReplicationGroupUpdate;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.UpdateReplicationGroupMemberAction;
import software.amazon.awssdk.services.dynamodb.model.UpdateTableRequest;

/** A table of one name in three regions, as the SDK sees it. */
record SdkGlobalTable(TestRegions regions, String name) {

  static final String US = "us-east-1";
  static final String EU = "eu-west-1";
  static final String AP = "ap-south-1";

  /** A table on demand in the first region, with replicas in the others. */
  static SdkGlobalTable of(TestRegions regions, String name, String first, String... others) {
    SdkGlobalTable table = new SdkGlobalTable(regions, name);
    table.create(first, _ -> {});
    for (String other : others) {
      table.add(first, other);
    }
    return table;
  }

  DynamoDbClient in(String region) {
    return regions.client(region);
  }

  void create(String region, Consumer<CreateTableRequest.Builder> settings) {
    in(region)
        .createTable(request ->
            settings.accept(
                request
                    .tableName(name)
                    .billingMode(BillingMode.PAY_PER_REQUEST)
                    .attributeDefinitions(text("id"))
                    .keySchema(hash("id"))));
  }

  static AttributeDefinition text(String attribute) {
    return AttributeDefinition.builder()
        .attributeName(attribute)
        .attributeType(ScalarAttributeType.S)
        .build();
  }

  static KeySchemaElement hash(String attribute) {
    return KeySchemaElement.builder().attributeName(attribute).keyType(KeyType.HASH).build();
  }

  TableDescription update(String region, Consumer<UpdateTableRequest.Builder> change) {
    return in(region)
        .updateTable(request -> change.accept(request.tableName(name)))
        .tableDescription();
  }

  TableDescription send(String region, ReplicationGroupUpdate... actions) {
    return update(region, request -> request.replicaUpdates(actions));
  }

  static ReplicationGroupUpdate creation(String region) {
    return creation(region, _ -> {});
  }

  static ReplicationGroupUpdate creation(
      String region, Consumer<CreateReplicationGroupMemberAction.Builder> settings) {
    return ReplicationGroupUpdate.builder()
        .create(action -> settings.accept(action.regionName(region)))
        .build();
  }

  static ReplicationGroupUpdate override(
      String region, Consumer<UpdateReplicationGroupMemberAction.Builder> settings) {
    return ReplicationGroupUpdate.builder()
        .update(action -> settings.accept(action.regionName(region)))
        .build();
  }

  static ReplicationGroupUpdate deletion(String region) {
    return ReplicationGroupUpdate.builder().delete(action -> action.regionName(region)).build();
  }

  /** Sends JSON, because the SDK of the tests does not know Disassociate. */
  void disassociate(String asked, String region) {
    call(
        asked,
        "UpdateTable",
        ",'ReplicaUpdates':[{'Disassociate':{'RegionName':'%s',".formatted(region)
            + "'DisassociationMode':'WAIT_FOR_REPLICATION'}}]");
  }

  void unprotect(String region) {
    call(region, "UpdateTable", ",'DisassociationProtectionEnabled':false");
  }

  boolean isProtected(String region) {
    return call(region, "DescribeTable", "")
        .at("/Table/DisassociationProtectionEnabled")
        .asBoolean();
  }

  private JsonNode call(String region, String operation, String members) {
    String json = ("{'TableName':'" + name + "'" + members + "}").replace('\'', '"');
    JsonNode response = regions.call(region, operation, json);
    if (response.has("__type")) {
      AwsErrorDetails details =
          AwsErrorDetails.builder()
              .errorCode(response.get("__type").asText().replaceAll(".*#", ""))
              .errorMessage(response.path("message").asText())
              .build();
      throw DynamoDbException.builder().awsErrorDetails(details).build();
    }
    return response;
  }

  /** Adds a replica and waits until all members are at rest. */
  void add(String source, String region) {
    send(source, creation(region));
    awaitRest(source);
  }

  void awaitRest(String region) {
    await(region, table -> table.tableStatus() == TableStatus.ACTIVE);
    for (String other : replicas(region)) {
      await(other, table -> table.tableStatus() == TableStatus.ACTIVE);
    }
  }

  /** Waits until exactly these regions form the global table; one region is a regional table. */
  void awaitMembers(String... members) {
    for (String region : members) {
      Set<String> others = new HashSet<>(Set.of(members));
      others.remove(region);
      await(
          region,
          table -> table.tableStatus() == TableStatus.ACTIVE && others.equals(replicas(table)));
    }
  }

  void await(String region, Predicate<TableDescription> holds) {
    Patience.await(
        () -> region + ": " + (exists(region) ? describe(region) : "no table"),
        () -> exists(region) && holds.test(describe(region)));
  }

  void awaitGone(String region) {
    Patience.await(name + " is deleted in " + region, () -> !exists(region));
  }

  boolean exists(String region) {
    return in(region).listTables().tableNames().contains(name);
  }

  TableDescription describe(String region) {
    return in(region).describeTable(request -> request.tableName(name)).table();
  }

  Set<String> replicas(String region) {
    return replicas(describe(region));
  }

  private static Set<String> replicas(TableDescription table) {
    return table.replicas().stream()
        .map(ReplicaDescription::regionName)
        .collect(Collectors.toSet());
  }

  ReplicaDescription replica(String asked, String region) {
    return describe(asked).replicas().stream()
        .filter(replica -> replica.regionName().equals(region))
        .findAny()
        .orElseThrow();
  }

  void put(String region, String id) {
    Map<String, AttributeValue> item =
        Map.of("id", AttributeValue.fromS(id), "color", AttributeValue.fromS("red"));
    in(region).putItem(request -> request.tableName(name).item(item));
  }

  void putAtomically(String region, String... ids) {
    List<TransactWriteItem> puts =
        Stream.of(ids)
            .map(id -> Map.of("id", AttributeValue.fromS(id)))
            .map(item -> TransactWriteItem.builder().put(p -> p.tableName(name).item(item)).build())
            .toList();
    in(region).transactWriteItems(request -> request.transactItems(puts));
  }

  Set<String> ids(String region) {
    return in(region)
        .scanPaginator(request -> request.tableName(name).consistentRead(true))
        .items()
        .stream()
        .map(item -> item.get("id").s())
        .collect(Collectors.toSet());
  }

  void awaitIds(String region, Set<String> ids) {
    Patience.await(() -> region + " has " + ids(region), () -> ids(region).equals(ids));
  }

  void shiftClock(String by) {
    for (String region : regions.regions()) {
      regions.post(region, "test-controls/shift-clock", "{\"By\": \"" + by + "\"}");
    }
  }

  static void refused(String code, String message, Executable call) {
    DynamoDbException error = assertThrows(DynamoDbException.class, call);
    assertEquals(message, error.awsErrorDetails().errorMessage());
    assertEquals(code, error.awsErrorDetails().errorCode());
  }

  static void invalid(String message, Executable call) {
    refused("ValidationException", message, call);
  }

  static void inUse(Executable call) {
    refused(
        "ResourceInUseException",
        "The resource which you are attempting to change is in use.",
        call);
  }
}
