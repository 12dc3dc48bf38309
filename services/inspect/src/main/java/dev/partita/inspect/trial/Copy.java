package dev.partita.inspect.trial;

import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.remedy.Wire;
import dev.partita.model.Item;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.BatchWriteItemResponse;
import dev.partita.model.api.ConsumedCapacity;
import dev.partita.model.api.ExecuteStatementResponse;
import dev.partita.model.api.QueryResponse;
import dev.partita.model.api.ReturnConsumedCapacity;
import dev.partita.model.api.ScanResponse;
import dev.partita.model.api.WriteRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A table in a sandbox. Its methods throw {@link ApiException} if the sandbox rejects a request,
 * and {@link IOException} if the time is used up. Not thread-safe.
 */
final class Copy implements AutoCloseable {
  private static final int BATCH_ITEMS = 25;
  private static final long POLL_MILLIS = 2;

  private final Trials trials;
  private final Sandbox sandbox;
  private final Wire wire;
  private final String name;
  private final Map<String, Double> writeUnits = new HashMap<>();

  /** All pages of one or more requests. */
  static final class Pages {
    final List<Item> items = new ArrayList<>();
    long count;
    double units;
  }

  Copy(Trials trials, String name) throws IOException {
    trials.checkTime();
    this.trials = trials;
    this.name = name;
    this.sandbox = trials.openSandbox();
    this.wire = new Wire(sandbox.operations());
  }

  /**
   * Creates the table, and stores the items.
   *
   * @param resources the table, then its indexes
   */
  void load(List<Target> resources, List<Item> items) throws IOException {
    Map<String, Object> table = new HashMap<>();
    table.put("TableName", name);
    table.put("BillingMode", "PAY_PER_REQUEST");
    table.put("KeySchema", resources.getFirst().keySchema());
    table.put(
        "AttributeDefinitions",
        resources.stream()
            .flatMap(each -> each.attributeDefinitions().stream())
            .distinct()
            .toList());
    table.putAll(
        resources.stream()
            .skip(1)
            .collect(
                Collectors.groupingBy(
                    index ->
                        index.kind() == Target.Kind.LOCAL
                            ? "LocalSecondaryIndexes"
                            : "GlobalSecondaryIndexes",
                    Collectors.mapping(Target::definition, Collectors.toList()))));
    execute(wire.parse("CreateTable", table));
    while (!new AnswerMembers.Value.Text("ACTIVE").equals(describe().get("TableStatus"))) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
    for (int first = 0; first < items.size(); first += BATCH_ITEMS) {
      store(items.subList(first, Math.min(items.size(), first + BATCH_ITEMS)));
    }
  }

  private void store(List<Item> items) throws IOException {
    List<WriteRequest> puts = items.stream().<WriteRequest>map(WriteRequest.Put::new).toList();
    BatchWriteItemResponse response =
        (BatchWriteItemResponse)
            execute(
                new BatchWriteItemRequest(
                    Map.of(name, puts), ReturnConsumedCapacity.INDEXES, null));
    if (!response.unprocessedItems().isEmpty()) {
      throw new IOException("the copy found no room");
    }
    for (ConsumedCapacity capacity : Objects.requireNonNull(response.consumedCapacity())) {
      if (capacity.globalSecondaryIndexes() != null) {
        capacity
            .globalSecondaryIndexes()
            .forEach((index, used) -> writeUnits.merge(index, used.capacityUnits(), Double::sum));
      }
    }
  }

  private Map<String, AnswerMembers.Value> describe() throws IOException {
    AnswerMembers response =
        (AnswerMembers) execute(wire.parse("DescribeTable", Map.of("TableName", name)));
    return members(response.values().get("Table"));
  }

  private static Map<String, AnswerMembers.Value> members(AnswerMembers.@Nullable Value value) {
    return value instanceof AnswerMembers.Value.Structure(AnswerMembers members)
        ? members.values()
        : Map.of();
  }

  /** What storing the items has cost in a global index. */
  double writeUnits(String index) {
    return writeUnits.getOrDefault(index, 0.0);
  }

  /** The IndexSizeBytes of a global index; 0 if there is none. */
  long bytes(String index) throws IOException {
    if (describe().get("GlobalSecondaryIndexes") instanceof AnswerMembers.Value.Listing all) {
      for (AnswerMembers.Value each : all.elements()) {
        if (new AnswerMembers.Value.Text(index).equals(members(each).get("IndexName"))
            && members(each).get("IndexSizeBytes") instanceof AnswerMembers.Value.Whole size) {
          return size.number();
        }
      }
    }
    return 0;
  }

  /** Reads all pages of each request. */
  Pages read(String operation, List<Map<String, Object>> requests) throws IOException {
    Pages pages = new Pages();
    for (Map<String, Object> first : requests) {
      Map<String, Object> request = new HashMap<>(first);
      request.put("ReturnConsumedCapacity", "TOTAL");
      Object next;
      do {
        next =
            switch (execute(wire.parse(operation, request))) {
              case QueryResponse page ->
                  add(
                      pages,
                      page.items(),
                      page.count(),
                      page.consumedCapacity(),
                      page.lastEvaluatedKey());
              case ScanResponse page ->
                  add(
                      pages,
                      page.items(),
                      page.count(),
                      page.consumedCapacity(),
                      page.lastEvaluatedKey());
              case ExecuteStatementResponse page ->
                  add(pages, page.items(), 0, page.consumedCapacity(), page.nextToken());
              default -> throw new IllegalArgumentException(operation + " has no pages");
            };
        if (next instanceof Item key) {
          request.put("ExclusiveStartKey", Wire.tree(key));
        } else if (next != null) {
          request.put("NextToken", next);
        }
      } while (next != null);
    }
    return pages;
  }

  private static @Nullable Object add(
      Pages pages,
      @Nullable List<Item> items,
      int count,
      @Nullable ConsumedCapacity capacity,
      @Nullable Object next) {
    pages.items.addAll(items == null ? List.of() : items);
    pages.count += items == null ? count : items.size();
    pages.units += capacity == null ? 0 : capacity.capacityUnits();
    return next;
  }

  private ApiResponse execute(ApiRequest request) throws IOException {
    trials.checkTime();
    Pending pending = new Pending();
    sandbox.database().execute(request, pending);
    try {
      return pending.response.get(trials.nanosLeft(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw (ApiException) Objects.requireNonNull(failed.getCause());
    } catch (TimeoutException late) {
      throw Trials.outOfTime();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Trials.outOfTime();
    } finally {
      pending.response.cancel(false);
    }
  }

  private static final class Pending implements ApiCallback {
    final CompletableFuture<ApiResponse> response = new CompletableFuture<>();

    @Override
    public void completed(ApiResponse completed) {
      response.complete(completed);
    }

    @Override
    public void failed(ApiError error) {
      response.completeExceptionally(new ApiException(error));
    }

    @Override
    public boolean isAbandoned() {
      return response.isCancelled();
    }
  }

  @Override
  public void close() {
    sandbox.close();
  }
}
