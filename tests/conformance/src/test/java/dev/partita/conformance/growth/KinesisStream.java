package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.regions.TestRegions;
import dev.partita.testing.LoopbackServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;

/** A stream of kinesalite, and the keys of the items whose changes have arrived in it. */
final class KinesisStream implements AutoCloseable {
  static final String ARN = "arn:aws:kinesis:us-east-1:000000000000:stream/changes";

  private final LoopbackServer server;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Set<String> arrived = new HashSet<>();

  /** Not an iterator, which expires after five minutes. */
  private String position = "'ShardIteratorType':'TRIM_HORIZON'";

  KinesisStream(Path directory) throws Exception {
    server = LoopbackServer.kinesalite(directory);
    call("CreateStream", "{'StreamName':'changes','ShardCount':1}");
    Patience.await(
        "the stream has a shard",
        () -> !call("ListShards", "{'StreamName':'changes'}").required("Shards").isEmpty());
  }

  URI endpoint() {
    return server.endpoint();
  }

  private JsonNode call(String operation, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(endpoint())
            .header("Content-Type", "application/x-amz-json-1.1")
            .header("X-Amz-Target", "Kinesis_20131202." + operation)
            .header("X-Amz-Date", "20260101T000000Z")
            .header("Authorization", "AWS4-HMAC-SHA256 Credential=a, Signature=b, SignedHeaders=c")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    HttpResponse<String> response =
        assertDoesNotThrow(() -> http.send(request, HttpResponse.BodyHandlers.ofString()));
    assertEquals(200, response.statusCode(), response.body());
    return TestRegions.parse(response.body());
  }

  /** Reads one more page unless the change of an item has arrived. */
  boolean has(String table, String key) {
    if (!arrived.contains(table + " " + key)) {
      String shard = "{'StreamName':'changes','ShardId':'shardId-000000000000'," + position + "}";
      String iterator = call("GetShardIterator", shard).required("ShardIterator").asText();
      JsonNode page = call("GetRecords", "{'Limit':20,'ShardIterator':'" + iterator + "'}");
      for (JsonNode record : page.required("Records")) {
        position =
            "'ShardIteratorType':'AFTER_SEQUENCE_NUMBER','StartingSequenceNumber':"
                + record.required("SequenceNumber");
        byte[] data = Base64.getDecoder().decode(record.required("Data").asText());
        JsonNode event = TestRegions.parse(new String(data, StandardCharsets.UTF_8));
        arrived.add(
            event.required("tableName").asText() + " " + event.at("/dynamodb/Keys/p/S").asText());
      }
    }
    return arrived.contains(table + " " + key);
  }

  @Override
  public void close() {
    http.close();
    server.close();
  }
}
