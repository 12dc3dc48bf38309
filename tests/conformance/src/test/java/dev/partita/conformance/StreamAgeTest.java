package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ExpiredIteratorException;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.Shard;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.model.StreamDescription;
import software.amazon.awssdk.services.dynamodb.model.StreamStatus;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.TrimmedDataAccessException;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Tests the ages of streams, on a server whose clock the test moves. */
class StreamAgeTest {
  private static final String DAY = "{'By':'25h'}";
  private static final String TABLE = "{'TableName':'abc'}";

  @TempDir private Path directory;
  private Server server;
  private DynamoDbClient client;
  private DynamoDbStreamsClient streams;
  private String arn;

  @BeforeEach
  void start() {
    server = Server.start(directory, "--test-controls", "--replication-groups", "2");
    client = server.sdk();
    streams = SdkClients.streams(server.address());
    create();
    arn = client.describeTable(r -> r.tableName("abc")).table().latestStreamArn();
  }

  private void create() {
    client.createTable(
        Tables.request("abc", ScalarAttributeType.S)
            .streamSpecification(
                s -> s.streamEnabled(true).streamViewType(StreamViewType.NEW_IMAGE))
            .build());
    Tables.awaitActive(client, "abc");
  }

  @AfterEach
  void stop() {
    streams.close();
    server.close();
  }

  private String control(String name, String body) {
    RawClient.Answer answer = server.raw().postToAdmin("test-controls/" + name, body);
    assertEquals(200, answer.status(), answer::text);
    return answer.text().replaceAll("\\s", "");
  }

  private void put(String value) {
    client.putItem(r ->
        r.tableName("abc").item(Values.item("p", Values.string("a"), "v", Values.string(value))));
  }

  private static List<String> values(List<Record> records) {
    return records.stream().map(each -> Values.of(each.dynamodb().newImage(), "v").s()).toList();
  }

  private String iterator(String shard, String number) {
    return streams
        .getShardIterator(r ->
            r.streamArn(arn)
                .shardId(shard)
                .shardIteratorType(ShardIteratorType.AT_SEQUENCE_NUMBER)
                .sequenceNumber(number))
        .shardIterator();
  }

  private String shardOf(StreamReader reader) {
    for (Shard shard : reader.shards()) {
      String horizon = reader.iterator(shard.shardId(), ShardIteratorType.TRIM_HORIZON);
      if (!streams.getRecords(r -> r.shardIterator(horizon)).records().isEmpty()) {
        return shard.shardId();
      }
    }
    throw new AssertionError("no shard has records");
  }

  @Test
  void childrenTakeOverFromShards() {
    StreamReader reader = new StreamReader(streams, arn);
    put("one");
    assertEquals(List.of("one"), values(reader.next(1)));
    List<Shard> parents = reader.shards();
    String result = control("roll-shards", TABLE);
    assertTrue(result.contains("\"RolledShards\":" + parents.size()), result);
    put("two");
    put("three");
    assertEquals(List.of("two", "three"), values(reader.next(2)));
    assertEquals(List.of("one", "two", "three"), values(new StreamReader(streams, arn).next(3)));
    List<Shard> all = reader.shards();
    assertEquals(2 * parents.size(), all.size());
    for (Shard parent : parents) {
      Shard closed =
          all.stream()
              .filter(shard -> shard.shardId().equals(parent.shardId()))
              .findFirst()
              .orElseThrow();
      String end = closed.sequenceNumberRange().endingSequenceNumber();
      assertNotNull(end);
      List<Shard> children =
          all.stream().filter(shard -> parent.shardId().equals(shard.parentShardId())).toList();
      assertEquals(1, children.size());
      String start = children.getFirst().sequenceNumberRange().startingSequenceNumber();
      assertTrue(end.compareTo(start) < 0, end + " " + start);
    }
  }

  @Test
  @Tag("slow")
  void recordsGoAfterADay() {
    StreamReader reader = new StreamReader(streams, arn);
    put("one");
    Record one = reader.next(1).getFirst();
    String shard = shardOf(reader);
    String number = one.dynamodb().sequenceNumber();
    String iterator = iterator(shard, number);
    control("shift-clock", DAY);
    assertThrows(
        ExpiredIteratorException.class, () -> streams.getRecords(r -> r.shardIterator(iterator)));
    Patience.await("all records are trimmed", this::nothingIsLeft);
    assertThrows(TrimmedDataAccessException.class, () -> iterator(shard, number));
    put("two");
    StreamReader later = new StreamReader(streams, arn);
    assertEquals(List.of("two"), values(later.next(1)));
    control("shift-clock", DAY);
    Patience.await(
        "the shard is forgotten",
        () -> later.shards().stream().noneMatch(each -> each.shardId().equals(shard)));
    assertThrows(ResourceNotFoundException.class, () -> iterator(shard, number));
  }

  private boolean nothingIsLeft() {
    try {
      return new StreamReader(streams, arn).next().isEmpty();
    } catch (TrimmedDataAccessException trimmed) {
      // As on AWS: the oldest record was trimmed between GetShardIterator and GetRecords.
      return false;
    }
  }

  @Test
  @Tag("slow")
  void aDisabledStreamIsForgottenAfterADay() {
    put("one");
    client.updateTable(r -> r.tableName("abc").streamSpecification(s -> s.streamEnabled(false)));
    Tables.awaitActive(client, "abc");
    assertEquals(List.of("one"), values(new StreamReader(streams, arn).next(1)));
    control("shift-clock", DAY);
    Patience.await(
        "the stream is forgotten",
        () -> streams.listStreams(r -> r.tableName("abc")).streams().isEmpty());
    assertThrows(
        ResourceNotFoundException.class, () -> streams.describeStream(r -> r.streamArn(arn)));
    put("two");
  }

  @Test
  void aStreamOutlivesItsTableByADay() {
    put("one");
    StreamReader reader = new StreamReader(streams, arn);
    assertEquals(List.of("one"), values(reader.next(1)));
    put("two");
    client.deleteTable(r -> r.tableName("abc"));
    Tables.awaitGone(client, "abc");
    assertEquals(List.of(), client.listTables().tableNames());
    assertEquals(List.of("two"), values(reader.next(1)));
    create();
    put("three");
    String successor = client.describeTable(r -> r.tableName("abc")).table().latestStreamArn();
    assertEquals(List.of(successor, arn), listed());

    control("shift-clock", "{'By':'23h'}");
    StreamDescription old = streams.describeStream(r -> r.streamArn(arn)).streamDescription();
    assertEquals(StreamStatus.DISABLED, old.streamStatus());
    assertEquals("abc", old.tableName());
    old.shards()
        .forEach(shard -> assertNotNull(shard.sequenceNumberRange().endingSequenceNumber()));
    assertEquals(List.of("one", "two"), values(new StreamReader(streams, arn).next(2)));

    control("shift-clock", "{'By':'2h'}");
    Patience.await("the stream is removed", () -> listed().equals(List.of(successor)));
    assertThrows(
        ResourceNotFoundException.class, () -> streams.describeStream(r -> r.streamArn(arn)));
    assertEquals(1, client.scan(r -> r.tableName("abc").consistentRead(true)).count());
  }

  private List<String> listed() {
    return streams.listStreams().streams().stream().map(stream -> stream.streamArn()).toList();
  }

  @Test
  void itemsExpireWhenTheClockIsMoved() {
    client.updateTimeToLive(r ->
        r.tableName("abc").timeToLiveSpecification(s -> s.enabled(true).attributeName("expires")));
    // Less than the 24 hours after which the records needed below would be trimmed.
    long later = Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
    client.putItem(r ->
        r.tableName("abc")
            .item(Values.item("p", Values.string("a"), "expires", Values.number(later))));
    String result = control("expire-now", TABLE);
    assertTrue(result.contains("\"DeletedItems\":0"), result);
    control("shift-clock", "{'By':'2h'}");
    control("expire-now", TABLE);
    Patience.await(
        "the item is gone",
        () -> client.scan(r -> r.tableName("abc").consistentRead(true)).count() == 0);
    List<Record> records = new StreamReader(streams, arn).next(2);
    assertEquals("Service", records.getLast().userIdentity().type());
  }
}
