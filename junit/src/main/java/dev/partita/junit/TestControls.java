package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Forces effects that are rare on AWS. Each method returns when the control is in effect, and
 * throws {@link IllegalArgumentException} with the server's message if it is refused. Controls end
 * with the test.
 */
public final class TestControls {
  private static final String TABLE = "TableName";

  /** How a request fails. */
  public enum Failure {
    /** The throttling error of the table's capacity mode. */
    THROTTLE,
    /** TransactionConflictException. */
    CONFLICT,
    /** InternalServerError; the request has no effect. */
    ERROR_BEFORE,
    /** InternalServerError after the request has taken effect. */
    ERROR_AFTER
  }

  /** What happens to requests beyond a table's throughput. */
  public enum Limits {
    /** They are throttled. */
    ENFORCED,
    /** They are only counted. */
    OBSERVED,
    /** The server's {@code --capacity} applies. */
    USUAL
  }

  private final URI endpoint;
  private final @Nullable String account;

  TestControls(URI endpoint, @Nullable String account) {
    this.account = account;
    this.endpoint = endpoint;
  }

  /** Fails the next {@code count} requests to a table. Each retry of an SDK counts. */
  public void fail(String table, Failure failure, int count) {
    post("fail", TABLE, table, "Error", word(failure), "Count", "" + count);
  }

  /** Fails the next {@code count} requests of one operation, such as {@code PutItem}. */
  public void fail(String table, String operation, Failure failure, int count) {
    post("fail", TABLE, table, "Operation", operation, "Error", word(failure), "Count", "" + count);
  }

  /** Delays updates of a table's global indexes. */
  public void delayIndexes(String table, Duration delay) {
    post("delay-indexes", TABLE, table, "Delay", time(delay));
  }

  /** Stops updates of a table's global indexes until {@link #releaseIndexes}. */
  public void holdIndexes(String table) {
    post("delay-indexes", TABLE, table, "Delay", "hold");
  }

  /** Ends {@link #delayIndexes} and {@link #holdIndexes}; the indexes catch up soon after. */
  public void releaseIndexes(String table) {
    post("delay-indexes", TABLE, table, "Delay", "off");
  }

  /** Makes eventually consistent reads return the state of {@code lag} ago. */
  public void delayReads(Duration lag) {
    post("stale-reads", "Lag", time(lag));
  }

  /** Makes eventually consistent reads return the present state until {@link #releaseReads}. */
  public void holdReads() {
    post("stale-reads", "Lag", "hold");
  }

  /** Ends {@link #delayReads} and {@link #holdReads}. */
  public void releaseReads() {
    post("stale-reads", "Lag", "off");
  }

  /** Sets whether a table is throttled beyond its throughput. */
  public void capacity(String table, Limits limits) {
    post("capacity", TABLE, table, "Limits", word(limits));
  }

  /** Pauses transactions on a table after they have locked their items. */
  public void holdTransactions(String table) {
    post("hold-transactions", TABLE, table);
  }

  /** The number of transactions that are paused now. */
  public long heldTransactions() {
    return number(send("GET", ""), "HeldTransactions");
  }

  /** Ends {@link #holdTransactions}. */
  public void releaseTransactions(String table) {
    post("release-transactions", TABLE, table);
  }

  /** Advances the clock of time to live, stream retention and capacity. */
  public void shiftClock(Duration by) {
    post("shift-clock", "By", time(by));
  }

  /** Deletes a table's expired items and returns their number. */
  public long expireNow(String table) {
    return number(post("expire-now", TABLE, table), "DeletedItems");
  }

  /** Closes the open shards of a table's stream and returns their number. */
  public long rollShards(String table) {
    return number(post("roll-shards", TABLE, table), "RolledShards");
  }

  /** Splits each partition of a table and returns how many were split. */
  public long splitPartitions(String table) {
    return number(post("split-partitions", TABLE, table), "SplitPartitions");
  }

  /** Sets the behaviours of {@code --like-aws}, such as {@code indexes,batches}. */
  public void likeAws(String behaviours) {
    post("like-aws", "Habits", behaviours);
  }

  /** Ends all controls. */
  public void reset() {
    post("reset");
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String time(Duration duration) {
    return duration.toMillis() + "ms";
  }

  private static long number(String json, String member) {
    Matcher value = Pattern.compile('"' + member + "\"\\s*:\\s*(\\d+)").matcher(json);
    if (!value.find()) {
      throw new IllegalStateException("no " + member + " in " + json);
    }
    return Long.parseLong(value.group(1));
  }

  private String post(String control, String... namesAndValues) {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    for (int i = 0; i < namesAndValues.length; i += 2) {
      query.add(namesAndValues[i] + "=" + URLEncoder.encode(namesAndValues[i + 1], UTF_8));
    }
    return send("POST", "/" + control + query);
  }

  private String send(String method, String path) {
    String selector =
        account == null ? "" : (path.contains("?") ? "&" : "?") + "account=" + account;
    return AdminApi.send(endpoint, method, "test-controls" + path + selector, "the test control");
  }
}
