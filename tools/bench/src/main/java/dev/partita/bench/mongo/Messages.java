package dev.partita.bench.mongo;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.jspecify.annotations.Nullable;

/** Encodes a command as an OP_MSG with one section, and decodes such a reply. */
final class Messages {
  private static final int OP_MSG = 2013;

  /** Length, request id, id of the answered request, operation code, flags, kind of section. */
  private static final int HEADER_BYTES = 21;

  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();

  private Messages() {}

  static byte[] encode(String database, BsonDocument command) {
    ByteBuffer body =
        new RawBsonDocument(command.append("$db", new BsonString(database)), CODEC)
            .getByteBuffer()
            .asNIO();
    int length = HEADER_BYTES + body.remaining();
    return ByteBuffer.allocate(length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(length)
        .putInt(1)
        .putInt(0)
        .putInt(OP_MSG)
        .putInt(0)
        .put((byte) 0)
        .put(body)
        .array();
  }

  /** Throws a runtime exception if the reply is malformed. */
  static BsonDocument decode(byte[] reply) {
    return new RawBsonDocument(reply, HEADER_BYTES, reply.length - HEADER_BYTES).decode(CODEC);
  }

  /** Why a command failed, or was not durable on a majority; null if it succeeded. */
  static @Nullable String error(BsonDocument reply) {
    if (reply.getNumber("ok").intValue() != 1) {
      return reply.getString("codeName", new BsonString("failed")).getValue();
    }
    return Stream.of("writeErrors", "writeConcernError")
        .filter(reply::containsKey)
        .findFirst()
        .orElse(null);
  }
}
