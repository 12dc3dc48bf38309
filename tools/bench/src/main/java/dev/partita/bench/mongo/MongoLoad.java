package dev.partita.bench.mongo;

import dev.partita.bench.FramedProtocol;
import dev.partita.bench.Operation;
import java.util.List;
import java.util.SplittableRandom;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.jspecify.annotations.Nullable;

/** Journaled majority writes of whole documents, or linearizable reads, with uniform keys. */
public final class MongoLoad implements FramedProtocol {
  static final String DATABASE = "bench";
  static final BsonString COLLECTION = new BsonString("bench");
  static final BsonDocument DURABLE = BsonDocument.parse("{w: 'majority', j: true}");

  private static final BsonDocument LINEARIZABLE = BsonDocument.parse("{level: 'linearizable'}");

  private final Operation operation;
  private final long keys;
  private final int itemBytes;
  private final SplittableRandom random;

  /** Reads if {@code operation} is GET, and otherwise writes. */
  public MongoLoad(Operation operation, long keys, int itemBytes, long seed) {
    this.operation = operation;
    this.keys = keys;
    this.itemBytes = itemBytes;
    this.random = new SplittableRandom(seed);
  }

  @Override
  public Operation operation() {
    return operation;
  }

  private static BsonDocument key(long number) {
    return new BsonDocument("_id", new BsonString("user" + (100_000_000 + number)));
  }

  /** The value is new each time, because MongoDB skips a write that changes nothing. */
  BsonDocument document(long number) {
    byte[] value = new byte[itemBytes];
    random.nextBytes(value);
    return key(number).append("v", new BsonBinary(value));
  }

  @Override
  public byte[] request() {
    long number = random.nextLong(keys);
    return Messages.encode(DATABASE, operation == Operation.GET ? find(number) : replace(number));
  }

  private static BsonDocument find(long number) {
    return new BsonDocument("find", COLLECTION)
        .append("filter", key(number))
        .append("limit", new BsonInt32(1))
        .append("singleBatch", BsonBoolean.TRUE)
        .append("readConcern", LINEARIZABLE);
  }

  private BsonDocument replace(long number) {
    BsonDocument update =
        new BsonDocument("q", key(number))
            .append("u", document(number))
            .append("upsert", BsonBoolean.TRUE);
    return new BsonDocument("update", COLLECTION)
        .append("updates", new BsonArray(List.of(update)))
        .append("writeConcern", DURABLE);
  }

  @Override
  public @Nullable String error(byte[] reply) {
    try {
      BsonDocument document = Messages.decode(reply);
      String error = Messages.error(document);
      if (error != null) {
        return error;
      }
      int found =
          operation == Operation.GET
              ? document.getDocument("cursor").getArray("firstBatch").size()
              : document.getNumber("n").intValue();
      return found == 1 ? null : "no document";
    } catch (RuntimeException malformed) {
      return "malformed reply";
    }
  }
}
