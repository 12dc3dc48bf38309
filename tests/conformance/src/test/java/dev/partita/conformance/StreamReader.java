package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.model.DescribeStreamResponse;
import software.amazon.awssdk.services.dynamodb.model.GetRecordsResponse;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.model.Shard;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Reads a stream like a client: all its shards, each from its last position. */
public final class StreamReader {
  private static final String ENDED = "";

  private final DynamoDbStreamsClient client;
  private final String arn;
  private final Map<String, String> iterators = new LinkedHashMap<>();

  /** Begins at the oldest records. */
  public StreamReader(DynamoDbStreamsClient client, String arn) {
    this.client = client;
    this.arn = arn;
  }

  /** All shards, page by page. */
  List<Shard> shards() {
    List<Shard> shards = new ArrayList<>();
    String last = null;
    do {
      String start = last;
      DescribeStreamResponse page =
          client.describeStream(r -> r.streamArn(arn).exclusiveStartShardId(start));
      shards.addAll(page.streamDescription().shards());
      last = page.streamDescription().lastEvaluatedShardId();
    } while (last != null);
    return shards;
  }

  String iterator(String shardId, ShardIteratorType type) {
    return client
        .getShardIterator(r -> r.streamArn(arn).shardId(shardId).shardIteratorType(type))
        .shardIterator();
  }

  /** The new records. Parents come before their children. */
  public List<Record> next() {
    List<Record> records = new ArrayList<>();
    for (Shard shard : shards()) {
      String iterator =
          iterators.computeIfAbsent(
              shard.shardId(), id -> iterator(id, ShardIteratorType.TRIM_HORIZON));
      while (!iterator.equals(ENDED)) {
        String from = iterator;
        GetRecordsResponse page = client.getRecords(r -> r.shardIterator(from));
        records.addAll(page.records());
        iterator = page.nextShardIterator() == null ? ENDED : page.nextShardIterator();
        if (page.records().isEmpty()) {
          break;
        }
      }
      iterators.put(shard.shardId(), iterator);
    }
    return records;
  }

  /** Waits for the next {@code count} records and returns exactly these. */
  List<Record> next(int count) {
    List<Record> records = new ArrayList<>();
    Patience.await(
        count + " records",
        () -> {
          records.addAll(next());
          return records.size() >= count;
        });
    assertEquals(count, records.size(), () -> "" + records);
    return records;
  }
}
