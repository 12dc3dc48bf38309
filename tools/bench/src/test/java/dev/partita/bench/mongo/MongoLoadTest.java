package dev.partita.bench.mongo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.bench.Operation;
import java.util.Arrays;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class MongoLoadTest {
  private final MongoLoad puts = new MongoLoad(Operation.PUT, 1, 200, 1);
  private final MongoLoad gets = new MongoLoad(Operation.GET, 1, 200, 1);

  private static byte[] reply(String json) {
    return Messages.encode("", BsonDocument.parse(json));
  }

  @Test
  void writesAreDurableAndDifferAndReadsAreLinearizable() {
    BsonDocument put = Messages.decode(puts.request());
    assertEquals(BsonDocument.parse("{w: 'majority', j: true}"), put.get("writeConcern"));
    assertNotEquals(put.get("updates"), Messages.decode(puts.request()).get("updates"));
    assertEquals(
        BsonDocument.parse("{level: 'linearizable'}"),
        Messages.decode(gets.request()).get("readConcern"));
  }

  @Test
  void onlyAReplyThatDidItsWorkCounts() {
    assertNull(puts.error(reply("{ok: 1.0, n: 1}")));
    assertNull(gets.error(reply("{ok: 1.0, cursor: {firstBatch: [{}]}}")));
    assertEquals("writeConcernError", puts.error(reply("{ok: 1.0, n: 1, writeConcernError: {}}")));
    assertEquals(
        "NotWritablePrimary", puts.error(reply("{ok: 0.0, codeName: 'NotWritablePrimary'}")));
    assertEquals("no document", gets.error(reply("{ok: 1.0, cursor: {firstBatch: []}}")));
    byte[] whole = reply("{ok: 1.0, n: 1}");
    for (int length = 0; length < whole.length; length++) {
      assertEquals("malformed reply", puts.error(Arrays.copyOf(whole, length)));
    }
  }
}
