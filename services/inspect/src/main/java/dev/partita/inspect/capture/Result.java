package dev.partita.inspect.capture;

import dev.partita.model.Item;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.BatchExecuteStatementResponse;
import dev.partita.model.api.BatchGetItemResponse;
import dev.partita.model.api.BatchWriteItemResponse;
import dev.partita.model.api.ConsumedCapacity;
import dev.partita.model.api.ExecuteStatementResponse;
import dev.partita.model.api.ExecuteTransactionResponse;
import dev.partita.model.api.GetItemResponse;
import dev.partita.model.api.ItemResponse;
import dev.partita.model.api.QueryResponse;
import dev.partita.model.api.ScanResponse;
import dev.partita.model.api.TransactGetItemsResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a successful request did.
 *
 * @param items those of a page; empty for other responses
 * @param hasMore whether there is a further page
 */
record Result(
    int itemsRead,
    int itemsReturned,
    List<Item> items,
    boolean hasMore,
    List<Access> unprocessed,
    List<ConsumedCapacity> capacities) {
  static final Result NONE = new Result(0, 0, List.of(), false, List.of(), List.of());

  /** {@code scanned} is what a statement has read, or 0 if it did not say. */
  static Result of(ApiResponse response, int scanned) {
    List<ConsumedCapacity> capacities = ReportedCapacity.of(response);
    return switch (response) {
      case GetItemResponse get -> found(get.item() == null ? 0 : 1, List.of(), capacities);
      case QueryResponse page ->
          page(
              page.scannedCount(), page.count(), page.items(), page.lastEvaluatedKey(), capacities);
      case ScanResponse page ->
          page(
              page.scannedCount(), page.count(), page.items(), page.lastEvaluatedKey(), capacities);
      case ExecuteStatementResponse page -> {
        int count = page.items() == null ? 0 : page.items().size();
        yield page(Math.max(scanned, count), count, page.items(), page.nextToken(), capacities);
      }
      case BatchGetItemResponse batch -> {
        List<Access> left = new ArrayList<>();
        batch
            .unprocessedKeys()
            .forEach((name, part) -> part.keys().forEach(key -> left.add(Access.of(name, key))));
        yield found(
            batch.responses().values().stream().mapToInt(List::size).sum(), left, capacities);
      }
      case BatchWriteItemResponse batch -> {
        List<Access> left = new ArrayList<>();
        batch
            .unprocessedItems()
            .forEach((name, writes) -> writes.forEach(write -> left.add(Access.of(name, write))));
        yield found(0, left, capacities);
      }
      case TransactGetItemsResponse gets -> found(present(gets.responses()), List.of(), capacities);
      case ExecuteTransactionResponse all -> found(present(all.responses()), List.of(), capacities);
      case BatchExecuteStatementResponse batch ->
          found(
              (int) batch.responses().stream().filter(one -> one.item() != null).count(),
              List.of(),
              capacities);
      case AnswerMembers members
          when members.values().get("SearchResults") instanceof AnswerMembers.Value.Listing all ->
          found(all.elements().size(), List.of(), capacities);
      default -> found(0, List.of(), capacities);
    };
  }

  private static int present(List<ItemResponse> responses) {
    return (int) responses.stream().filter(one -> one.item() != null).count();
  }

  private static Result found(int items, List<Access> left, List<ConsumedCapacity> capacities) {
    return new Result(items, items, List.of(), false, left, capacities);
  }

  private static Result page(
      int read,
      int returned,
      @Nullable List<Item> items,
      @Nullable Object next,
      List<ConsumedCapacity> capacities) {
    return new Result(
        read, returned, items == null ? List.of() : items, next != null, List.of(), capacities);
  }

  static long halves(double units) {
    return Math.round(2 * units);
  }

  /** The part of a table's capacity that was read. A repeated transaction only reads. */
  static long readHalves(ConsumedCapacity capacity, boolean isWrite) {
    Double read = capacity.readCapacityUnits();
    return halves(read != null ? read : isWrite ? 0 : capacity.capacityUnits());
  }
}
