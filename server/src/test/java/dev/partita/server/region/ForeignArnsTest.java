package dev.partita.server.region;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.model.api.ApiError;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.WireResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ForeignArnsTest {
  private static final String ARN = "arn:aws:dynamodb:eu-west-1:000000000000:table/T";
  private static final WireResponse PASSED = new WireResponse(200, "", new byte[0]);
  private static final List<String> NAMING =
      List.of(
          "{'Item': {'TableName': {'S': 'x'}}, 'TableName': 'ARN'}",
          "{'SourceTableArn': 'ARN'}",
          "{'StreamArn': 'ARN/stream/2026'}",
          "{'RequestItems': {'Other': {'Keys': [{}]}, 'ARN': []}}",
          "{'TransactItems': [{'Put': {'TableName': 'U'}}, {'Delete': {'TableName': 'ARN'}}]}");

  private final ForeignArns guard =
      new ForeignArns(
          (_, _, callback) -> callback.respond(() -> PASSED),
          ForeignArnsTest::encode,
          "us-east-1",
          List.of("eu-west-1"));

  private static WireResponse encode(ApiError error) {
    return new WireResponse(error.type().status(), "", new byte[0]);
  }

  private static byte[] json(String template, String arn) {
    return template.replace('\'', '"').replace("ARN", arn).getBytes(UTF_8);
  }

  private boolean isRefused(String operation, byte[] body) {
    List<WireResponse> responses = new ArrayList<>();
    guard.handle(
        RequestContext.SERVICE,
        new WireRequest("DynamoDB_20120810." + operation, null, null, body),
        source -> responses.add(source.encode()));
    assertEquals(1, responses.size());
    return responses.getFirst().status() == 400;
  }

  @Test
  void onlyArnsOfOtherConfiguredRegionsAreRefused() {
    for (String request : NAMING) {
      assertTrue(isRefused("Any", json(request, ARN)), request);
      assertTrue(isRefused("Any", json(request, "\\u0061" + ARN.substring(1))), request);
      assertFalse(isRefused("Any", json(request, ARN.replace("eu-west-1", "us-east-1"))), request);
      assertFalse(isRefused("Any", json(request, ARN.replace("eu-west-1", "sa-east-1"))), request);
    }
  }

  @Test
  void itemsAndRestoredBackupsMayHoldAnyArn() {
    for (String request :
        List.of(
            "{'Item': {'TableName': {'S': 'ARN'}, 'Put': {'M': {'TableName': {'S': 'ARN'}}}}}",
            "{'RequestItems': {'T': [{'PutRequest': {'Item': {'ARN': {'S': 'ARN'}}}}]}}")) {
      assertFalse(isRefused("Any", json(request, ARN)), request);
    }
    byte[] backup = json("{'BackupArn': 'ARN/backup/1'}", ARN);
    assertFalse(isRefused("RestoreTableFromBackup", backup));
    assertTrue(isRefused("DeleteBackup", backup));
  }

  @Test
  void everyDamagedRequestGetsExactlyOneResponse() {
    Random random = new Random(Long.getLong("partita.seed", 1));
    int refused = 0;
    int rounds = 5_000;
    for (int round = 0; round < rounds; round++) {
      byte[] body = json(NAMING.get(random.nextInt(NAMING.size())), ARN);
      for (int change = random.nextInt(3); change >= 0; change--) {
        body[random.nextInt(body.length)] = (byte) random.nextInt(256);
      }
      refused += isRefused("Any", body) ? 1 : 0;
    }
    assertTrue(refused > 0 && refused < rounds, "refused " + refused);
  }
}
