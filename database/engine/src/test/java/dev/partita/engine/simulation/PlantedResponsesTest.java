package dev.partita.engine.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.partita.model.Item;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.GetItemRequest;
import dev.partita.model.api.GetRecordsResponse;
import dev.partita.model.api.ItemResponse;
import dev.partita.model.api.QueryRequest;
import dev.partita.model.api.ScanRequest;
import dev.partita.model.api.ScanResponse;
import dev.partita.model.api.StreamRecord;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.TransactGetItemsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each of these defects falsifies one kind of response and leaves the data intact, so only the
 * checker of one guarantee can notice it.
 */
@Tag("slow")
class PlantedResponsesTest {
  private static final int SEEDS_MAX = 25;

  /** The first response to each request of the current seed. */
  private final Map<ApiRequest, ApiResponse> firstResponses = new HashMap<>();

  private int eventIds;

  @Test
  void staleItem() {
    assertFound(
        "not linearizable",
        (request, response) ->
            request instanceof GetItemRequest get && get.tableName().equals(RegisterWorkload.TABLE)
                ? first(request, response)
                : response);
  }

  @Test
  void staleLocalIndex() {
    assertFound(
        "not linearizable",
        (request, response) ->
            request instanceof QueryRequest query && query.indexName() != null
                ? first(request, response)
                : response);
  }

  @Test
  void staleList() {
    assertFound(
        "lists:",
        (request, response) ->
            readsTable(request, ListWorkload.TABLE) ? first(request, response) : response);
  }

  @Test
  void fracturedRead() {
    assertFound(
        "the bank holds",
        (request, response) -> {
          if (!readsTable(request, BankWorkload.TABLE)) {
            return response;
          }
          List<ItemResponse> items =
              new ArrayList<>(((TransactGetItemsResponse) response).responses());
          items.set(
              0, ((TransactGetItemsResponse) first(request, response)).responses().getFirst());
          return new TransactGetItemsResponse(null, items);
        });
  }

  @Test
  void missingIndexRow() {
    assertFound(
        "indexes of",
        (request, response) -> {
          if (request instanceof ScanRequest scan
              && "by-x".equals(scan.indexName())
              && response instanceof ScanResponse page) {
            List<Item> rows = page.items().stream().skip(1).toList();
            return new ScanResponse(rows, rows.size(), rows.size(), page.lastEvaluatedKey(), null);
          }
          return response;
        });
  }

  @Test
  void missingRecord() {
    assertFoundInStream("stream of", page -> page.stream().skip(1).toList());
  }

  @Test
  void reorderedRecords() {
    assertFoundInStream("do not ascend", List::reversed);
  }

  @Test
  void repeatedEventId() {
    assertFoundInStream(": twice:", page -> withIds(page, () -> "same"));
  }

  @Test
  void changingEventId() {
    assertFoundInStream("read again", page -> withIds(page, () -> "id" + eventIds++));
  }

  private ApiResponse first(ApiRequest request, ApiResponse response) {
    return firstResponses.computeIfAbsent(request, _ -> response);
  }

  private static boolean readsTable(ApiRequest request, String table) {
    return request instanceof TransactGetItemsRequest read
        && read.transactItems().getFirst().tableName().equals(table);
  }

  private static List<StreamRecord> withIds(List<StreamRecord> page, Supplier<String> ids) {
    return page.stream()
        .map(record ->
            new StreamRecord(
                ids.get(),
                record.eventName(),
                record.eventVersion(),
                record.eventSource(),
                record.awsRegion(),
                record.dynamodb(),
                record.userIdentity()))
        .toList();
  }

  private void assertFoundInStream(String symptom, UnaryOperator<List<StreamRecord>> defect) {
    assertFound(
        symptom,
        (_, response) ->
            response instanceof GetRecordsResponse(var page, var next)
                ? new GetRecordsResponse(defect.apply(page), next)
                : response);
  }

  /** {@link SimulationTest} shows that the same seeds pass without a defect. */
  private void assertFound(
      String symptom, BiFunction<ApiRequest, ApiResponse, ApiResponse> defect) {
    Parts parts =
        new Parts() {
          @Override
          ApiCallback callback(ApiRequest request, ApiCallback client) {
            return new Falsified(client, response -> defect.apply(request, response));
          }
        };
    for (long seed = 1; seed <= SEEDS_MAX; seed++) {
      firstResponses.clear();
      try {
        Simulation.run(seed, parts);
      } catch (SimulationFailure found) {
        assertTrue(String.valueOf(found.getCause()).contains(symptom), found::getMessage);
        return;
      }
    }
    fail("not found");
  }

  private record Falsified(ApiCallback client, UnaryOperator<ApiResponse> defect)
      implements ApiCallback {
    @Override
    public void completed(ApiResponse response) {
      client.completed(defect.apply(response));
    }

    @Override
    public void failed(ApiError error) {
      client.failed(error);
    }

    @Override
    public boolean isAbandoned() {
      return client.isAbandoned();
    }
  }
}
