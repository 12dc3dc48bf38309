package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.Shard;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.Tag;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Tests streams and expiry times after the server was killed. */
class StreamsRestartTest {
  private static final int CHANGES = 200;
  private static final long HOUR_SECONDS = 3_600;

  private static final String[] OPTIONS = {"--replication-groups", "2", "--test-controls"};

  @TempDir private Path directory;

  private static void put(DynamoDbClient client, String p, long expires) {
    client.putItem(r ->
        r.tableName("abc")
            .item(Values.item("p", Values.string(p), "expires", Values.number(expires))));
  }

  private static Tag tag(String key) {
    return Tag.builder().key(key).value("v").build();
  }

  @Test
  void recordsShardsIteratorsTagsAndExpiryTimesSurviveAKill() {
    List<Record> before;
    List<Shard> shards;
    List<String> iterators = new ArrayList<>();
    String arn;
    long now = Instant.now().getEpochSecond();
    Server first = Server.start(directory, OPTIONS);
    try (Server server = first;
        DynamoDbStreamsClient streams = SdkClients.streams(server.address())) {
      DynamoDbClient client = server.sdk();
      client.createTable(
          Tables.request("abc", ScalarAttributeType.S)
              .streamSpecification(
                  s -> s.streamEnabled(true).streamViewType(StreamViewType.NEW_IMAGE))
              .build());
      Tables.awaitActive(client, "abc");
      client.updateTimeToLive(r ->
          r.tableName("abc")
              .timeToLiveSpecification(s -> s.enabled(true).attributeName("expires")));
      for (int change = 1; change < CHANGES; change++) {
        put(client, "key" + change, now + 10 * HOUR_SECONDS);
      }
      put(client, "key0", now + HOUR_SECONDS);
      arn = client.describeTable(r -> r.tableName("abc")).table().latestStreamArn();
      client.tagResource(r -> r.resourceArn(arn).tags(tag("a"), tag("b")));
      client.untagResource(r -> r.resourceArn(arn).tagKeys("a"));
      StreamReader reader = new StreamReader(streams, arn);
      before = reader.next(CHANGES);
      shards = reader.shards();
      for (Shard shard : shards) {
        iterators.add(reader.iterator(shard.shardId(), ShardIteratorType.TRIM_HORIZON));
      }
      server.kill();
    }
    try (Server server = first.startAgain(directory, OPTIONS);
        DynamoDbStreamsClient streams = SdkClients.streams(server.address())) {
      List<Record> after = new ArrayList<>();
      for (String iterator : iterators) {
        after.addAll(streams.getRecords(r -> r.shardIterator(iterator)).records());
      }
      assertEquals(before, after);
      assertEquals(
          List.of(tag("b")), server.sdk().listTagsOfResource(r -> r.resourceArn(arn)).tags());
      String table = arn.substring(0, arn.indexOf("/stream/"));
      assertEquals(List.of(), server.sdk().listTagsOfResource(r -> r.resourceArn(table)).tags());
      StreamReader reader = new StreamReader(streams, arn);
      assertEquals(shards, reader.shards());
      assertEquals(CHANGES, reader.next().size());
      new Admin(server).control("shift-clock", "'By':'2h'");
      // The reader's iterators have expired as well.
      Record expired =
          new StreamReader(streams, arn)
              .next(CHANGES + 1).stream()
                  .filter(each -> each.userIdentity() != null)
                  .findFirst()
                  .orElseThrow();
      assertEquals("key0", Values.of(expired.dynamodb().keys(), "p").s());
    }
  }
}
