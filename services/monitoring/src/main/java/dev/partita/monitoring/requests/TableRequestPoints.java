package dev.partita.monitoring.requests;

import dev.partita.engine.operation.RequestTarget;
import dev.partita.engine.operation.RequestTarget.Kind;
import dev.partita.engine.stream.StreamArn;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.DeleteItemRequest;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.ExecuteStatementResponse;
import dev.partita.model.api.GetItemRequest;
import dev.partita.model.api.GetRecordsRequest;
import dev.partita.model.api.GetRecordsResponse;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.QueryResponse;
import dev.partita.model.api.ScanResponse;
import dev.partita.model.api.StreamRecord;
import dev.partita.model.api.UpdateItemRequest;
import dev.partita.monitoring.metric.Metric;
import dev.partita.monitoring.metric.MetricKey;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.metric.TablePoints;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Counts what requests did with each table. Thread-safe. */
public final class TableRequestPoints {
  /** The name under which errors are counted that belong to no table. */
  public static final String ACCOUNT = "";

  /** The name under which the metrics of DAX are stored. No table can have it. */
  public static final String DAX = "~dax";

  private static final double NANOS_PER_MILLI = 1e6;

  /** Requests of these operations for one table are most of all: their keys are made once. */
  private static final MetricKey GET = latency("GetItem");

  private static final MetricKey PUT = latency("PutItem");
  private static final MetricKey UPDATE = latency("UpdateItem");
  private static final MetricKey DELETE = latency("DeleteItem");

  private final RequestSources sources;

  /** By the name of the table. */
  private final Map<String, Map<MetricKey, PointCounter>> counters = new ConcurrentHashMap<>();

  private volatile @Nullable Source dax;

  /** Counters that the last drain removed as idle. A request may have found one just before. */
  private Map<String, Map<MetricKey, PointCounter>> removed = Map.of();

  /** Points that are counted elsewhere. */
  public interface Source {
    /** What was counted since the last call that drained. */
    TablePoints points(boolean drains);
  }

  /** Reports the points of {@code source} under the name {@link #DAX} from now on. */
  public void addDax(Source source) {
    dax = source;
  }

  private void collectDax(Map<String, TablePoints> points, boolean drains) {
    Source source = dax;
    if (source != null) {
      points.put(DAX, source.points(drains));
    }
  }

  private static MetricKey latency(String operation) {
    return new MetricKey(Metric.LATENCY, operation);
  }

  /** Counts requests for existing tables. */
  public TableRequestPoints(RequestSources sources) {
    this.sources = sources;
  }

  /** Records the time from a write in this region until another region had merged it. */
  public void replicated(String table, String receivingRegion, long millis) {
    count(table, new MetricKey(Metric.REPLICATION_LATENCY, receivingRegion), (double) millis);
  }

  void answered(ApiRequest request, ApiResponse response, long tookNanos) {
    double millis = tookNanos / NANOS_PER_MILLI;
    switch (request) {
      case GetItemRequest get -> count(get.tableName(), GET, millis);
      case PutItemRequest put -> count(put.tableName(), PUT, millis);
      case UpdateItemRequest update -> count(update.tableName(), UPDATE, millis);
      case DeleteItemRequest delete -> count(delete.tableName(), DELETE, millis);
      case ApiRequest other -> answeredOther(other, response, millis);
    }
  }

  /** Null for operations that have no metrics by table. */
  private @Nullable RequestTarget target(ApiRequest request) {
    RequestTarget target = RequestTarget.of(request, sources);
    return target.kind() == Kind.CONTROL || target.kind() == Kind.STREAM_METADATA ? null : target;
  }

  private void answeredOther(ApiRequest request, ApiResponse response, double millis) {
    RequestTarget target = target(request);
    if (target == null) {
      return;
    }
    count(target, Metric.LATENCY, target.operation(), millis);
    switch (response) {
      case QueryResponse query ->
          count(target, Metric.RETURNED_ITEMS, target.operation(), query.count());
      case ScanResponse scan ->
          count(target, Metric.RETURNED_ITEMS, target.operation(), scan.count());
      case ExecuteStatementResponse statement when statement.items() != null ->
          count(target, Metric.RETURNED_ITEMS, target.operation(), statement.items().size());
      case GetRecordsResponse read when request instanceof GetRecordsRequest get -> {
        StreamArn stream = sources.streamOf(get.shardIterator());
        if (stream != null) {
          long bytes = 0;
          for (StreamRecord record : read.records()) {
            bytes += record.dynamodb().sizeBytes();
          }
          count(target, Metric.STREAM_RECORDS, stream.label(), read.records().size());
          count(target, Metric.STREAM_BYTES, stream.label(), (double) bytes);
        }
      }
      case ApiResponse _ -> {}
    }
  }

  void failed(ApiRequest request, ErrorType error) {
    RequestTarget target = target(request);
    if (target != null) {
      switch (error) {
        case CONDITIONAL_CHECK_FAILED -> count(target, Metric.FAILED_CONDITIONS, "", 1);
        case TRANSACTION_CONFLICT -> count(target, Metric.CONFLICTS, "", 1);
        case PROVISIONED_THROUGHPUT_EXCEEDED, REQUEST_LIMIT_EXCEEDED, THROTTLING ->
            count(target, Metric.THROTTLED_REQUESTS, target.operation(), 1);
        case INTERNAL_SERVER_ERROR, SERVICE_UNAVAILABLE ->
            count(target, Metric.SYSTEM_ERRORS, target.operation(), 1);
        default -> {}
      }
    }
    if (isUserError(error)) {
      count(ACCOUNT, new MetricKey(Metric.USER_ERRORS, ""), 1);
    }
  }

  /** An answer with status 400 that is neither throttling nor a condition that does not hold. */
  private static boolean isUserError(ErrorType error) {
    return error.status() == 400
        && !error.retryable()
        && error != ErrorType.CONDITIONAL_CHECK_FAILED
        && error != ErrorType.TRANSACTION_CANCELED;
  }

  private void count(RequestTarget target, Metric metric, String detail, double value) {
    MetricKey key = new MetricKey(metric, detail);
    if (target.tables().size() == 1) {
      count(target.tables().getFirst(), key, value);
    } else {
      new HashSet<>(target.tables()).forEach(table -> count(table, key, value));
    }
  }

  private void count(String table, MetricKey key, double value) {
    Map<MetricKey, PointCounter> ofTable = counters.get(table);
    PointCounter counter = ofTable == null ? null : ofTable.get(key);
    if (counter != null) {
      counter.add(value);
    } else if (ofTable != null || table.equals(ACCOUNT) || sources.isTable(table)) {
      counters
          .computeIfAbsent(table, _ -> new ConcurrentHashMap<>())
          .computeIfAbsent(key, PointCounter::new)
          .add(value);
    }
  }

  /**
   * Adds what was counted since the last call.
   *
   * @param points by the name of the table
   */
  public synchronized void drain(Map<String, TablePoints> points) {
    collectDax(points, /* drains= */ true);
    removed.forEach((table, ofTable) -> collect(table, ofTable, points, /* drains= */ true));
    Map<String, Map<MetricKey, PointCounter>> idle = new HashMap<>();
    removed = idle;
    counters.forEach((table, ofTable) -> {
      ofTable.forEach((key, counter) -> {
        if (counter.isEmpty()) {
          idle.computeIfAbsent(table, _ -> new HashMap<>()).put(key, counter);
          ofTable.remove(key);
        }
      });
      collect(table, ofTable, points, /* drains= */ true);
      if (!table.equals(ACCOUNT) && !sources.isTable(table)) {
        counters.remove(table);
      }
    });
  }

  /** Adds what was counted for a table since the last drain. */
  public void look(String table, Map<String, TablePoints> points) {
    if (table.equals(DAX)) {
      collectDax(points, /* drains= */ false);
    }
    collect(table, counters.getOrDefault(table, Map.of()), points, /* drains= */ false);
  }

  private static void collect(
      String table,
      Map<MetricKey, PointCounter> ofTable,
      Map<String, TablePoints> points,
      boolean drains) {
    ofTable.forEach((key, counter) -> {
      MetricPoint point = counter.point(drains);
      if (point.count() > 0) {
        points.computeIfAbsent(table, _ -> new TablePoints()).add(key, point);
      }
    });
  }
}
