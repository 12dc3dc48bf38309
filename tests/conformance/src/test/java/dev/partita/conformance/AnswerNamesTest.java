package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.partita.testing.reference.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.services.dynamodb.model.CreateTableResponse;
import software.amazon.awssdk.services.dynamodb.model.DeleteTableResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeContinuousBackupsResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeEndpointsResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeKinesisStreamingDestinationResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeLimitsResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeTimeToLiveResponse;
import software.amazon.awssdk.services.dynamodb.model.ListGlobalTablesResponse;
import software.amazon.awssdk.services.dynamodb.model.ListTablesResponse;
import software.amazon.awssdk.services.dynamodb.model.ListTagsOfResourceResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateTableResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateTimeToLiveResponse;

/**
 * Responses about tables contain only members that AWS's SDK knows, with the types that it expects.
 * The SDK silently ignores all others, so a misspelt member would never be noticed.
 */
@ExtendWith(SharedServer.class)
class AnswerNamesTest {
  private final Server server;
  private final RawClient client;
  private final List<String> unknown = new ArrayList<>();

  AnswerNamesTest(Server server) {
    this.server = server;
    this.client = server.raw();
  }

  @Test
  void everyMemberIsKnownToTheSdk() {
    String name = Tables.name();
    String table = "{\"TableName\":\"" + name + "\"";
    Json.ObjectOf created =
        check(
            "CreateTable",
            table
                + ",\"AttributeDefinitions\":[{\"AttributeName\":\"p\",\"AttributeType\":\"S\"},"
                + "{\"AttributeName\":\"s\",\"AttributeType\":\"S\"}],\"KeySchema\":["
                + "{\"AttributeName\":\"p\",\"KeyType\":\"HASH\"},"
                + "{\"AttributeName\":\"s\",\"KeyType\":\"RANGE\"}],"
                + "\"LocalSecondaryIndexes\":"
                + index("local", "p", "s", "")
                + ",\"GlobalSecondaryIndexes\":"
                + index("global", "s", "p", ",\"OnDemandThroughput\":{\"MaxReadRequestUnits\":9}")
                + ",\"BillingMode\":\"PAY_PER_REQUEST\",\"TableClass\":\"STANDARD\","
                + "\"OnDemandThroughput\":{\"MaxReadRequestUnits\":9,\"MaxWriteRequestUnits\":9},"
                + "\"SSESpecification\":{\"Enabled\":true},\"Tags\":[{\"Key\":\"k\","
                + "\"Value\":\"v\"}],\"StreamSpecification\":{\"StreamEnabled\":true,"
                + "\"StreamViewType\":\"KEYS_ONLY\"}}",
            CreateTableResponse.builder());
    Tables.awaitActive(server.sdk(), name);
    check("DescribeTable", table + "}", DescribeTableResponse.builder());
    check("DescribeContinuousBackups", table + "}", DescribeContinuousBackupsResponse.builder());
    check(
        "DescribeKinesisStreamingDestination",
        table + "}",
        DescribeKinesisStreamingDestinationResponse.builder());
    check(
        "UpdateTimeToLive",
        table + ",\"TimeToLiveSpecification\":{\"AttributeName\":\"t\",\"Enabled\":true}}",
        UpdateTimeToLiveResponse.builder());
    Tables.awaitActive(server.sdk(), name);
    check("DescribeTimeToLive", table + "}", DescribeTimeToLiveResponse.builder());
    String arn =
        assertInstanceOf(Json.ObjectOf.class, created.member("TableDescription").orElseThrow())
            .text("TableArn")
            .orElseThrow();
    check(
        "ListTagsOfResource",
        "{\"ResourceArn\":\"" + arn + "\"}",
        ListTagsOfResourceResponse.builder());
    check(
        "UpdateTable",
        table
            + ",\"BillingMode\":\"PROVISIONED\",\"ProvisionedThroughput\":{"
            + "\"ReadCapacityUnits\":1,\"WriteCapacityUnits\":1},\"GlobalSecondaryIndexUpdates\":["
            + "{\"Update\":{\"IndexName\":\"global\",\"ProvisionedThroughput\":{"
            + "\"ReadCapacityUnits\":1,\"WriteCapacityUnits\":1}}}]}",
        UpdateTableResponse.builder());
    Tables.awaitActive(server.sdk(), name);
    check("ListTables", "{\"Limit\":1}", ListTablesResponse.builder());
    check("ListGlobalTables", "{}", ListGlobalTablesResponse.builder());
    check("DescribeLimits", "{}", DescribeLimitsResponse.builder());
    check("DescribeEndpoints", "{}", DescribeEndpointsResponse.builder());
    check("DeleteTable", table + "}", DeleteTableResponse.builder());
    assertEquals(List.of(), unknown);
  }

  private static String index(String name, String hash, String range, String more) {
    return "[{\"IndexName\":\""
        + name
        + "\",\"KeySchema\":[{\"AttributeName\":\""
        + hash
        + "\",\"KeyType\":\"HASH\"},{\"AttributeName\":\""
        + range
        + "\",\"KeyType\":\"RANGE\"}],\"Projection\":{\"ProjectionType\":\"INCLUDE\","
        + "\"NonKeyAttributes\":[\"a\"]}"
        + more
        + "}]";
  }

  private Json.ObjectOf check(String operation, String body, SdkPojo response) {
    RawClient.Answer answer = client.post(operation, body);
    assertEquals(200, answer.status(), operation + ": " + answer.text());
    check(operation, answer.json(), response);
    return answer.json();
  }

  private void check(String place, Json.ObjectOf structure, SdkPojo known) {
    Map<String, SdkField<?>> fields = new HashMap<>();
    known.sdkFields().forEach(field -> fields.put(field.locationName(), field));
    structure
        .members()
        .forEach((name, value) -> {
          SdkField<?> field = fields.get(name);
          if (field == null) {
            unknown.add(place + "." + name);
          } else {
            check(place + "." + name, value, field);
          }
        });
  }

  private void check(String place, Json value, SdkField<?> field) {
    String type = field.marshallingType().getTargetClass().getSimpleName();
    boolean fits =
        switch (value) {
          case Json.Text _ -> type.equals("String");
          case Json.Flag _ -> type.equals("Boolean");
          case Json.Numeral _ -> List.of("Integer", "Long", "Double", "Instant").contains(type);
          case Json.ArrayOf(var elements) -> {
            if (!type.equals("List")) {
              yield false;
            }
            SdkField<?> element = field.getTrait(ListTrait.class).memberFieldInfo();
            elements.forEach(one -> check(place, one, element));
            yield true;
          }
          case Json.ObjectOf structure -> {
            if (!type.equals("SdkPojo")) {
              yield false;
            }
            check(place, structure, field.constructor().get());
            yield true;
          }
          case Json.Nothing _ -> false;
        };
    if (!fits) {
      unknown.add(place + " is no " + type);
    }
  }
}
