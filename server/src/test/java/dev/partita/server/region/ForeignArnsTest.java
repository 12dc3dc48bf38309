package dev.partita.server.region;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.Caller;
import dev.partita.model.api.Operation;
import dev.partita.model.api.RequestContext;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import dev.partita.protocol.JsonProtocol;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.WireResponse;
import dev.partita.protocol.shape.ApiModel;
import dev.partita.protocol.shape.Shape;
import dev.partita.protocol.shape.StructureShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForeignArnsTest {
  private static final String ARN = "arn:aws:dynamodb:eu-west-1:000000000000:table/Orders";
  private static final String REFUSAL = "1 validation error detected: Invalid AWS region in 'arn:";
  private static final List<Sample> NAMING =
      List.of(
          new Sample("PutItem", "{'Item': {'TableName': {'S': 'x'}}, 'TableName': 'ARN'}"),
          new Sample("DescribeStream", "{'StreamArn': 'ARN/stream/2026'}"),
          new Sample(
              "GetShardIterator",
              "{'StreamArn': 'ARN/stream/2026', 'ShardIteratorType': 'LATEST',"
                  + " 'ShardId': 'shardId-00000000000000000000-00000000'}"),
          new Sample(
              "BatchGetItem",
              "{'RequestItems': {'Other': {'Keys': [{'k': {'S': 'x'}}]},"
                  + " 'ARN': {'Keys': [{'k': {'S': 'x'}}]}}}"),
          new Sample(
              "TransactWriteItems",
              "{'TransactItems': [{'Put': {'TableName': 'Other', 'Item': {'k': {'S': 'x'}}}},"
                  + " {'Delete': {'TableName': 'ARN', 'Key': {'k': {'S': 'x'}}}}]}"));

  private record Sample(String operation, String body) {}

  private String signedRegion = "us-east-1";
  private final List<ApiRequest> passed = new ArrayList<>();
  private final JsonProtocol protocol =
      new JsonProtocol(
          new ForeignArns(
              this::execute,
              new ServerIdentity("us-east-1", "000000000000"),
              List.of("eu-west-1"),
              (_, _) -> null),
          Stream.of("DeleteBackup", "RestoreTableFromBackup", "RestoreTableToPointInTime")
              .<Operation<?>>map(UnusedOperation::new)
              .toList());

  private void execute(ApiRequest request, ApiCallback callback) {
    passed.add(request);
    callback.completed(new AnswerMembers());
  }

  private static byte[] json(String template, String arn) {
    return template.replace('\'', '"').replace("ARN", arn).getBytes(UTF_8);
  }

  private String send(String operation, byte[] body) {
    List<WireResponse> responses = new ArrayList<>();
    String service = operation.matches(".*(Stream|Iterator)") ? "DynamoDBStreams" : "DynamoDB";
    passed.clear();
    protocol.handle(
        new RequestContext.Parsed(new Caller.AccessKey("key"), signedRegion, null, null),
        new WireRequest(service + "_20120810." + operation, "application/json", null, body),
        source -> responses.add(source.encode()));
    assertEquals(1, responses.size());
    return new String(responses.getFirst().body(), UTF_8);
  }

  /** A valid request is either refused for its ARN or executed. */
  private boolean isRefused(String operation, byte[] body) {
    String response = send(operation, body);
    boolean refused = response.contains(REFUSAL);
    assertEquals(refused ? 0 : 1, passed.size(), response);
    return refused;
  }

  @Test
  void arnsOfOtherRegionsAreRefusedUnlessOneIsSignedAndNotConfigured() {
    for (Sample sample : NAMING) {
      String operation = sample.operation();
      String request = sample.body();
      assertTrue(isRefused(operation, json(request, ARN)), request);
      assertTrue(isRefused(operation, json(request, "\\u0061" + ARN.substring(1))), request);
      assertFalse(
          isRefused(operation, json(request, ARN.replace("eu-west-1", "us-east-1"))), request);
      byte[] unlisted = json(request, ARN.replace("eu-west-1", "sa-east-1"));
      assertTrue(isRefused(operation, unlisted), request);
      signedRegion = "sa-east-1";
      assertFalse(isRefused(operation, unlisted), request);
      signedRegion = "eu-west-1";
      assertTrue(isRefused(operation, json(request, ARN)), request);
      signedRegion = "us-east-1";
    }
  }

  @Test
  void itemsAndRestoredBackupsMayHoldAnyArn() {
    String item = "{'TableName': {'S': 'ARN'}, 'Put': {'M': {'TableName': {'S': 'ARN'}}}}";
    assertFalse(isRefused("PutItem", json("{'TableName': 'Other', 'Item': " + item + "}", ARN)));
    String batch = "{'RequestItems': {'Other': [{'PutRequest': {'Item': {'ARN': {'S': 'ARN'}}}}]}}";
    assertFalse(isRefused("BatchWriteItem", json(batch, ARN)));
    byte[] backup = json("{'BackupArn': 'ARN/backup/1', 'TargetTableName': 'New'}", ARN);
    assertFalse(isRefused("RestoreTableFromBackup", backup));
    byte[] foreign = json("{'BackupArn': 'ARN/backup/1'}", ARN.replace(":0000", ":1111"));
    assertTrue(send("DeleteBackup", foreign).contains("AccessDeniedException"));
    assertEquals(List.of(), passed);
    byte[] table = json("{'SourceTableArn': 'ARN', 'TargetTableName': 'New'}", ARN);
    assertFalse(isRefused("RestoreTableToPointInTime", table));
  }

  @Test
  void everyDamagedRequestGetsExactlyOneResponse() {
    Random random = new Random(Long.getLong("partita.seed", 1));
    int refused = 0;
    int rounds = 5_000;
    for (int round = 0; round < rounds; round++) {
      Sample sample = NAMING.get(random.nextInt(NAMING.size()));
      byte[] body = json(sample.body(), ARN);
      for (int change = random.nextInt(3); change >= 0; change--) {
        body[random.nextInt(body.length)] = (byte) random.nextInt(256);
      }
      refused += send(sample.operation(), body).contains(REFUSAL) ? 1 : 0;
    }
    assertTrue(refused > 0 && refused < rounds, "refused " + refused);
  }

  /** Binds the strings of an operation of the API model. */
  private record UnusedOperation(String name) implements Operation<String> {
    private static final ApiModel MODEL = ApiModel.load();

    @Override
    public StructureBinding<String> bind(Slots slots) {
      for (StructureShape.Member member : MODEL.input(name).members()) {
        if (member.shape() instanceof Shape.Text) {
          var _ = slots.string(member.name());
        } else {
          slots.refuse(member.name());
        }
      }
      return _ -> name;
    }

    @Override
    public void execute(String request, ApiCallback callback) {
      throw new AssertionError("the test's database answers");
    }
  }
}
