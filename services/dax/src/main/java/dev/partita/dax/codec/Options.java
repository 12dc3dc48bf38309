package dev.partita.dax.codec;

import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborException;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The optional parameters of a request, which are its last argument. */
public final class Options {
  private static final int PROJECTION = 0;
  private static final int CONSISTENT_READ = 2;
  private static final int RETURN_CONSUMED_CAPACITY = 3;
  private static final int CONDITION = 4;
  private static final int RETURN_ITEM_COLLECTION_METRICS = 6;
  private static final int RETURN_VALUES = 7;
  private static final int UPDATE = 8;
  private static final int EXCLUSIVE_START_KEY = 9;
  private static final int FILTER = 10;
  private static final int INDEX_NAME = 11;
  private static final int LIMIT = 13;
  private static final int SCAN_INDEX_FORWARD = 14;
  private static final int SELECT = 15;
  private static final int SEGMENT = 16;
  private static final int TOTAL_SEGMENTS = 17;
  private static final int CLIENT_REQUEST_TOKEN = 19;

  private static final List<String> CAPACITIES = List.of("NONE", "TOTAL", "INDEXES");
  private static final List<String> METRICS = List.of("NONE", "SIZE");
  private static final List<String> RETURNED =
      List.of("NONE", "NONE", "ALL_OLD", "UPDATED_OLD", "ALL_NEW", "UPDATED_NEW");
  private static final List<String> SELECTS =
      List.of("", "ALL_ATTRIBUTES", "ALL_PROJECTED_ATTRIBUTES", "COUNT", "SPECIFIC_ATTRIBUTES");

  private static final Options NONE = new Options();

  private @Nullable CborReader projection;
  private @Nullable CborReader condition;
  private @Nullable CborReader update;
  private @Nullable CborReader filter;
  private @Nullable CborReader startKey;
  private @Nullable String indexName;
  private @Nullable String token;
  private @Nullable Integer limit;
  private @Nullable Integer segment;
  private @Nullable Integer totalSegments;
  private boolean consistent;
  private boolean forward = true;
  private String capacity = "NONE";
  private String metrics = "NONE";
  private String returnValues = "NONE";
  private String select = "";

  private Options() {}

  /**
   * Reads null or a map.
   *
   * @param alwaysSelects whether the client sends ALL_ATTRIBUTES when its caller set no Select
   */
  public static Options read(CborReader in, boolean alwaysSelects) {
    if (in.skipNull()) {
      return NONE;
    }
    Options options = new Options();
    int length = in.container(Cbor.MAP);
    for (int i = 0; in.hasNext(length, i); i++) {
      int id = in.smallInteger();
      if (!in.skipNull()) {
        options.set(id, in);
      }
    }
    if (alwaysSelects && options.select.equals("ALL_ATTRIBUTES")) {
      options.select = "";
    }
    return options;
  }

  private void set(int id, CborReader in) {
    switch (id) {
      case PROJECTION -> projection = in.nested();
      case CONSISTENT_READ -> consistent = in.flag();
      case RETURN_CONSUMED_CAPACITY -> capacity = choice(in, CAPACITIES);
      case CONDITION -> condition = in.nested();
      case RETURN_ITEM_COLLECTION_METRICS -> metrics = choice(in, METRICS);
      case RETURN_VALUES -> returnValues = readReturnValues(in);
      case UPDATE -> update = in.nested();
      case EXCLUSIVE_START_KEY -> {
        CborReader key = in.nested();
        // AWS's Java client 1.x sends an empty key for none.
        startKey = key.remaining() == 0 ? null : key;
      }
      case FILTER -> filter = in.nested();
      case INDEX_NAME -> indexName = in.name();
      case LIMIT -> limit = in.smallInteger();
      case SCAN_INDEX_FORWARD -> forward = in.flag();
      case SELECT -> select = choice(in, SELECTS);
      case SEGMENT -> segment = in.smallInteger();
      case TOTAL_SEGMENTS -> totalSegments = in.smallInteger();
      case CLIENT_REQUEST_TOKEN -> token = in.peekType() == Cbor.TEXT ? in.text() : in.name();
      // Such as ExpressionAttributeNames, which the client has already substituted.
      default -> in.skip();
    }
  }

  /** Reads a value of ReturnValues; null means NONE. */
  public static String readReturnValues(CborReader in) {
    return in.skipNull() ? "NONE" : choice(in, RETURNED);
  }

  private static String choice(CborReader in, List<String> choices) {
    int index = in.smallInteger();
    if (index < 0 || index >= choices.size()) {
      throw new CborException("an option has the unknown value " + index);
    }
    return choices.get(index);
  }

  private static @Nullable CborReader fresh(@Nullable CborReader reader) {
    return reader == null ? null : reader.duplicate();
  }

  /** The ProjectionExpression, or null. */
  public @Nullable Projection projection() {
    return Projection.read(fresh(projection));
  }

  /** The encoded ConditionExpression, or null. */
  public @Nullable CborReader condition() {
    return fresh(condition);
  }

  /** The encoded UpdateExpression, or null. */
  public @Nullable CborReader update() {
    return fresh(update);
  }

  /** ConsistentRead. */
  public boolean isConsistent() {
    return consistent;
  }

  /** ReturnValues. */
  public String returnValues() {
    return returnValues;
  }

  /** Whether there is an IndexName. */
  public boolean hasIndex() {
    return indexName != null;
  }

  /** ClientRequestToken, or null. */
  public @Nullable String token() {
    return token;
  }

  /** Writes ReturnConsumedCapacity and ReturnItemCollectionMetrics, unless they are NONE. */
  public RequestBody writeReports(RequestBody body) {
    return body.member("ReturnConsumedCapacity", capacity.equals("NONE") ? null : capacity)
        .member("ReturnItemCollectionMetrics", metrics.equals("NONE") ? null : metrics);
  }

  /** Writes the parameters of Query and Scan, except the projection. */
  public void writeSearch(RequestBody body, Expressions expressions, KeyCodec keys) {
    body.member("IndexName", indexName)
        .member("Limit", limit)
        .member("Segment", segment)
        .member("TotalSegments", totalSegments)
        .member("Select", select.isEmpty() ? null : select)
        .member("FilterExpression", expressions.condition(fresh(filter)));
    if (consistent) {
      body.member("ConsistentRead", true);
    }
    if (!forward) {
      body.member("ScanIndexForward", false);
    }
    CborReader key = fresh(startKey);
    if (key != null) {
      body.name("ExclusiveStartKey")
          .item(hasIndex() ? CborItem.readCompoundKey(key) : keys.decode(key));
    }
  }

  /** Writes all that decides the page of a Query or Scan, whichever defaults the client sent. */
  public void writePageIdentity(CborWriter out) {
    out.text(indexName).text(select).bool(forward);
    for (Integer number : Arrays.asList(limit, segment, totalSegments)) {
      out.integer(number == null ? Long.MIN_VALUE : number.longValue());
    }
    for (CborReader part : Arrays.asList(projection, filter, startKey)) {
      if (part == null) {
        out.nil();
      } else {
        out.bytes(part.duplicate().rest());
      }
    }
  }
}
