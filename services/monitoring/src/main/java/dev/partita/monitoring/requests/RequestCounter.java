package dev.partita.monitoring.requests;

import dev.partita.base.Clock;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.Database;
import dev.partita.model.api.ForwardingCallback;
import dev.partita.model.api.OperationRequest;
import dev.partita.model.api.RequestContext;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passes requests on to another database and counts them. Does not see requests that the protocol
 * refuses because they cannot be read or violate a constraint of the API model.
 */
public final class RequestCounter implements Database {
  private static final String SUFFIX = "Request";

  private final Database database;
  private final TableRequestPoints tables;
  private final Clock clock;

  /** By the type of the request, or by name for operations without a type of their own. */
  private final Map<Object, OperationCounts> counts = new ConcurrentHashMap<>();

  /**
   * Counts the requests to {@code database}.
   *
   * @param tables counts them by table, too
   */
  public RequestCounter(Database database, TableRequestPoints tables, Clock clock) {
    this.database = database;
    this.tables = tables;
    this.clock = clock;
  }

  @Override
  public void execute(ApiRequest request, ApiCallback callback) {
    execute(RequestContext.SERVICE, request, callback);
  }

  @Override
  public void execute(RequestContext context, ApiRequest request, ApiCallback callback) {
    Object key =
        request instanceof OperationRequest<?> generic
            ? generic.operation().name()
            : request.getClass();
    OperationCounts operation = counts.computeIfAbsent(key, _ -> new OperationCounts());
    database.execute(
        context, request, new Counted(request, operation, clock.monotonicNanos(), callback));
  }

  /** The counts since the start, by the operation's name in the API. */
  public Map<String, OperationCounts> counts() {
    Map<String, OperationCounts> byName = new TreeMap<>();
    counts.forEach((key, operation) -> byName.put(name(key), operation));
    return byName;
  }

  private static String name(Object key) {
    if (key instanceof Class<?> type) {
      String name = type.getSimpleName();
      return name.substring(0, name.length() - SUFFIX.length());
    }
    return key.toString();
  }

  private final class Counted implements ForwardingCallback {
    private final ApiRequest request;
    private final OperationCounts operation;
    private final long startedNanos;
    private final ApiCallback callback;

    Counted(
        ApiRequest request, OperationCounts operation, long startedNanos, ApiCallback callback) {
      this.request = request;
      this.operation = operation;
      this.startedNanos = startedNanos;
      this.callback = callback;
    }

    @Override
    public ApiCallback callback() {
      return callback;
    }

    @Override
    public void completed(ApiResponse response) {
      long tookNanos = clock.monotonicNanos() - startedNanos;
      operation.answered(tookNanos);
      tables.answered(request, response, tookNanos);
      callback.completed(response);
    }

    @Override
    public void failed(ApiError error) {
      operation.failed(error.type(), clock.monotonicNanos() - startedNanos);
      tables.failed(request, error.type());
      callback.failed(error);
    }
  }
}
