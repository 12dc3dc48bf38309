package dev.partita.dax.codec;

import dev.partita.dax.cbor.CborWriter;
import org.jspecify.annotations.Nullable;

/** The calls of the protocol. A request has no length, so the number of arguments must be known. */
public enum Method {
  AUTHORIZE_CONNECTION(1489122155, 5),
  ENDPOINTS(455855874, 0),
  DEFINE_KEY_SCHEMA(-742646399, 1),
  DEFINE_ATTRIBUTE_LIST_ID(-1230579644, 1),
  DEFINE_ATTRIBUTE_LIST(670678385, 1),
  GET_ITEM(263244906, 3),
  PUT_ITEM(-2106490455, 4),
  DELETE_ITEM(1013539361, 3),
  UPDATE_ITEM(1425579023, 3),
  QUERY(-931250863, 3),
  SCAN(-1875390620, 2),
  BATCH_GET_ITEM(-697851100, 2),
  BATCH_WRITE_ITEM(116217951, 2),
  TRANSACT_GET_ITEMS(1866287579, 4),
  TRANSACT_WRITE_ITEMS(-1160037738, 9);

  /** The first value on a connection. */
  public static final String MAGIC = "J7yne5G";

  /** The first value of each request. */
  public static final int SERVICE_ID = 1;

  private static final Method[] ALL = values();

  private final int id;
  private final int arity;

  Method(int id, int arity) {
    this.id = id;
    this.arity = arity;
  }

  /** The method with this id, or null. */
  public static @Nullable Method of(long id) {
    for (Method method : ALL) {
      if (method.id == id) {
        return method;
      }
    }
    return null;
  }

  /** The number of arguments. */
  public int arity() {
    return arity;
  }

  /** Starts a request of this method; the arguments follow. */
  public CborWriter request() {
    return new CborWriter().integer(SERVICE_ID).integer(id);
  }
}
