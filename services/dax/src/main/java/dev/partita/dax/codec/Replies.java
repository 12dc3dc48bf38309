package dev.partita.dax.codec;

import dev.partita.dax.cbor.CborWriter;

/** The status of a successful reply, and the keys of the map that most payloads are. */
public final class Replies {
  public static final int ITEM = 0;
  public static final int CONSUMED_CAPACITY = 1;
  public static final int ATTRIBUTES = 2;
  public static final int ITEM_COLLECTION_METRICS = 3;
  public static final int ITEMS = 7;
  public static final int COUNT = 8;
  public static final int LAST_EVALUATED_KEY = 9;
  public static final int SCANNED_COUNT = 10;

  private Replies() {}

  /** Starts a successful reply. */
  public static CborWriter success() {
    return new CborWriter().array(0);
  }

  /** Starts a successful reply with a map. AWS's Java client needs the indefinite form. */
  public static CborWriter fields() {
    return success().openMap();
  }

  /** Adds the capacity of a response, if it has one, to a complete reply with a map. */
  public static byte[] withCapacity(byte[] reply, Json response) {
    Json capacity = response.get("ConsumedCapacity");
    if (!capacity.exists()) {
      return reply;
    }
    CborWriter out = new CborWriter().raw(reply, 0, reply.length - 1).integer(CONSUMED_CAPACITY);
    Capacity.of(capacity).write(out);
    return out.end().toBytes();
  }
}
