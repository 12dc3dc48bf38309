package dev.partita.bench.mongo;

import dev.partita.bench.Operation;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.stream.LongStream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** Sets up a MongoDB replica set. Every method blocks. */
public final class ReplicaSet {
  /** The name that its members must be started with. */
  public static final String NAME = "bench";

  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int REPLY_BYTES_MAX = 1 << 20;
  private static final int FILL_BATCH = 1_000;

  private ReplicaSet() {}

  /** Forms the set through one node; {@code members} are the addresses that the others use. */
  public static void initiate(URI node, List<String> members) throws IOException {
    BsonArray all = new BsonArray();
    for (String member : members) {
      all.add(
          new BsonDocument("_id", new BsonInt32(all.size()))
              .append("host", new BsonString(member)));
    }
    BsonDocument configuration =
        new BsonDocument("_id", new BsonString(NAME)).append("members", all);
    var _ = call(node, "admin", new BsonDocument("replSetInitiate", configuration));
  }

  /** The primary; throws unless there is one and all other nodes are secondaries. */
  public static URI primary(List<URI> nodes) throws IOException {
    URI primary = null;
    for (URI node : nodes) {
      BsonDocument hello = call(node, "admin", new BsonDocument("hello", new BsonInt32(1)));
      if (hello.getBoolean("isWritablePrimary", BsonBoolean.FALSE).getValue()) {
        primary = node;
      } else if (!hello.getBoolean("secondary", BsonBoolean.FALSE).getValue()) {
        throw new IOException("a member of MongoDB's replica set is not ready");
      }
    }
    if (primary == null) {
      throw new IOException("MongoDB has no primary");
    }
    return primary;
  }

  /** Inserts the documents of all keys. */
  public static void fill(URI primary, long keys, int itemBytes) throws IOException {
    MongoLoad load = new MongoLoad(Operation.PUT, keys, itemBytes, 0);
    for (long first = 0; first < keys; first += FILL_BATCH) {
      List<BsonDocument> batch =
          LongStream.range(first, Math.min(keys, first + FILL_BATCH))
              .mapToObj(load::document)
              .toList();
      BsonDocument insert =
          new BsonDocument("insert", MongoLoad.COLLECTION)
              .append("documents", new BsonArray(batch))
              .append("writeConcern", MongoLoad.DURABLE);
      var _ = call(primary, MongoLoad.DATABASE, insert);
    }
  }

  private static BsonDocument call(URI node, String database, BsonDocument command)
      throws IOException {
    try (Socket socket = new Socket(node.getHost(), node.getPort())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(Messages.encode(database, command));
      DataInputStream in = new DataInputStream(socket.getInputStream());
      int length = Integer.reverseBytes(in.readInt());
      if (length <= Integer.BYTES || length > REPLY_BYTES_MAX) {
        throw new IOException("MongoDB sent a reply of " + length + " bytes");
      }
      byte[] reply = new byte[length];
      in.readFully(reply, Integer.BYTES, length - Integer.BYTES);
      BsonDocument document = Messages.decode(reply);
      if (Messages.error(document) != null) {
        throw new IOException(
            "MongoDB rejected " + command.getFirstKey() + ": " + document.toJson());
      }
      return document;
    }
  }
}
