package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.server.setting.Settings;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

class DynamoDbLocalTest {
  private static final String ARN = "arn:aws:dynamodb:ddblocal:000000000000:table/orders";
  private static final String NAME = "{'TableName':'orders'}";
  private static final String TABLE =
      "{'TableName':'orders','BillingMode':'PAY_PER_REQUEST',"
          + "'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}],"
          + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}]}";

  private static LocalNode start(boolean isShared) throws IOException {
    return new LocalNode(
        NodeConfiguration.builder()
            .dataDirectory(null)
            .region(DynamoDbLocal.REGION)
            .set(Settings.DYNAMODB_LOCAL, true)
            .set(Settings.SHARED_DB, isShared)
            .set(Settings.ACCOUNTS, !isShared));
  }

  private static void assertRootIsRefused(LocalNode node) {
    HttpResponse<String> root = node.send(node.request("/"));
    assertEquals(400, root.statusCode());
    assertTrue(root.body().contains("#MissingAuthenticationToken"), root.body());
    assertEquals("close", root.headers().firstValue("Connection").orElse("open"));
    assertEquals(200, node.send(node.request("/_partita/health/ready")).statusCode());
  }

  @Test
  void eachKeyAndRegionHasADatabase() throws IOException {
    try (LocalNode node = start(/* isShared= */ false)) {
      assertRootIsRefused(node);
      for (String key : new String[] {"first", "second", "123456789012", "000000000000"}) {
        for (String region : new String[] {"local-env", "us-east-1"}) {
          node.call(key, region, 400, "DescribeTable", NAME);
          assertTrue(node.call(key, region, 200, "CreateTable", TABLE).contains(ARN));
          node.call(key, region, 200, "DescribeTable", "{'TableName':'" + ARN + "'}");
        }
      }
    }
  }

  @Test
  void sharedDbServesOneDatabase() throws IOException {
    try (LocalNode node = start(/* isShared= */ true)) {
      assertRootIsRefused(node);
      node.call("first", "local-env", 200, "CreateTable", TABLE);
      assertTrue(node.call("second", "us-east-1", 200, "DescribeTable", NAME).contains(ARN));
    }
  }

  @Test
  void cloudFormationIsRefusedWithTheAlternative() throws IOException {
    try (LocalNode node = new LocalNode(NodeConfiguration.builder().dataDirectory(null))) {
      String form = "Action=DescribeStacks&Version=2010-05-15&StackName=Shop";
      HttpResponse<String> refusal =
          node.send(
              node.request("/")
                  .header("Content-Type", "application/x-www-form-urlencoded")
                  .POST(HttpRequest.BodyPublishers.ofString(form)));
      assertEquals(400, refusal.statusCode());
      assertTrue(refusal.body().matches("(?s).*InvalidAction.*--init.*"), refusal.body());
    }
  }
}
