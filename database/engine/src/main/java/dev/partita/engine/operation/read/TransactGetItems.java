package dev.partita.engine.operation.read;

import dev.partita.base.Bytes;
import dev.partita.engine.group.ObservedItem;
import dev.partita.engine.group.PlacedKey;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.TransactionSize;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.ConsumedCapacities;
import dev.partita.engine.operation.ReadRunner;
import dev.partita.engine.operation.RequestExpressions;
import dev.partita.engine.operation.ServingTables;
import dev.partita.engine.operation.TransactionErrors;
import dev.partita.engine.router.ReadFlow;
import dev.partita.engine.router.ReadSteps;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.CapacityUnits;
import dev.partita.model.Item;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.CancellationReason;
import dev.partita.model.api.ConsumedCapacity;
import dev.partita.model.api.ItemResponse;
import dev.partita.model.api.ResponseMemory;
import dev.partita.model.api.ReturnConsumedCapacity;
import dev.partita.model.api.TransactGetItem;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.TransactGetItemsResponse;
import dev.partita.model.expression.Projection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * TransactGetItems: up to 100 items as they are at one moment. Reads all items, then reads them
 * again: if none has changed and none is held by a transaction, this was their state at the moment
 * between. After several failed attempts it is cancelled, with a reason for each item that changed
 * or was held.
 */
public final class TransactGetItems {
  private static final int LOOKS_MAX = 6;

  private final RequestExpressions expressions;
  private final RequestRouter router;
  private final ReadRunner reads;

  public TransactGetItems(RequestExpressions expressions, RequestRouter router, ReadRunner reads) {
    this.expressions = expressions;
    this.router = router;
    this.reads = reads;
  }

  /**
   * One read, its projection bound.
   *
   * @param tellsEmptyItem whether an item that has none of the attributes is returned, as an empty
   *     item
   */
  public record Get(String tableName, Item key, Projection projection, boolean tellsEmptyItem) {}

  private record KeyedGet(Get get, TableDescriptor table, byte[] key) {}

  public void execute(TransactGetItemsRequest request, ApiCallback callback) {
    List<Get> gets = new ArrayList<>(request.transactItems().size());
    for (TransactGetItem get : request.transactItems()) {
      Projection projection =
          expressions.bind(
              request,
              get.projectionExpression() == null ? null : get.expressionAttributeNames(),
              null,
              binding -> RequestExpressions.projection(binding, get.projectionExpression(), null));
      gets.add(new Get(get.tableName(), get.key(), projection, false));
    }
    execute(gets, request.returnConsumedCapacity(), response -> response, callback);
  }

  /**
   * Reads items whose projections are bound.
   *
   * @param answer converts the answer of TransactGetItems to that of the operation
   */
  public void execute(
      List<Get> gets,
      @Nullable ReturnConsumedCapacity asked,
      Function<TransactGetItemsResponse, ApiResponse> answer,
      ApiCallback callback) {
    List<KeyedGet> placed = place(gets);
    Reservation memory = new Reservation(new ResponseMemory(callback::reserve));
    reads.run(
        ReadFlow.items(placed.getFirst().table()),
        callback,
        steps -> {
          Looks looks = new Looks(placed, memory);
          return steps
              .each(() -> looks.next(steps))
              .thenApply(_ -> answer.apply(answer(placed, looks.found(), asked)));
        });
  }

  private List<KeyedGet> place(List<Get> gets) {
    List<TableDescriptor> tables = new ArrayList<>(gets.size());
    for (Get get : gets) {
      tables.add(ServingTables.find(router, get.tableName()));
    }
    List<KeyedGet> placed = new ArrayList<>(gets.size());
    List<CancellationReason> reasons = new ArrayList<>(gets.size());
    Set<Bytes> distinct = new HashSet<>();
    for (int index = 0; index < gets.size(); index++) {
      TableDescriptor table = tables.get(index);
      try {
        byte[] key = ItemKeys.ofKey(table, gets.get(index).key());
        placed.add(new KeyedGet(gets.get(index), table, key));
        distinct.add(Bytes.wrap(key));
        reasons.add(CancellationReason.none());
      } catch (ApiException wrong) {
        reasons.add(TransactionErrors.validation(wrong.error().message()));
      }
    }
    if (distinct.size() < placed.size()) {
      throw ApiException.validation(TransactionErrors.SEVERAL_ACTIONS_ON_ONE_ITEM);
    }
    if (placed.size() < gets.size()) {
      throw new ApiException(ApiError.transactionCanceled(reasons));
    }
    return placed;
  }

  /** The memory for the items, which further looks and retries share. */
  private static final class Reservation {
    private final ResponseMemory memory;
    private long reserved;

    Reservation(ResponseMemory memory) {
      this.memory = memory;
    }

    void cover(long bytes) {
      if (bytes > reserved && !memory.grow(bytes - reserved)) {
        throw new ApiException(ApiError.overloaded());
      }
      reserved = Math.max(reserved, bytes);
    }
  }

  private static long bytes(ObservedItem[] items) {
    long bytes = 0;
    for (ObservedItem observed : items) {
      bytes += StoredItem.sizeOf(observed.item());
    }
    return bytes;
  }

  /** Looks at all items again and again, until all hold still between two looks. */
  private final class Looks {
    private final List<PlacedKey> keys = new ArrayList<>();
    private final Map<ReplicationGroupId, List<Integer>> byGroup = new LinkedHashMap<>();
    private final Reservation memory;
    private ObservedItem[] now = {};
    private List<CancellationReason> reasons = List.of();
    private int count;

    Looks(List<KeyedGet> gets, Reservation memory) {
      this.memory = memory;
      for (KeyedGet get : gets) {
        PartitionPlacement placement = router.latest(get.table).partitionMap().placement(get.key);
        byGroup.computeIfAbsent(placement.group(), _ -> new ArrayList<>()).add(keys.size());
        keys.add(new PlacedKey(placement.partition(), get.key));
      }
    }

    @Nullable CompletableFuture<?> next(ReadSteps steps) {
      if (count == LOOKS_MAX || (count > 1 && reasons.isEmpty())) {
        return null;
      }
      count++;
      ObservedItem[] earlier = now;
      // Items that are too large together are not read: if they hold still, the request fails.
      long bytes = bytes(earlier);
      boolean withItems = count > 1 && !TransactionSize.isExceeded(bytes);
      if (withItems) {
        memory.cover(bytes);
      }
      return look(steps, withItems)
          .thenAccept(looked -> {
            reasons = earlier.length == 0 ? List.of() : conflicts(earlier, looked);
            now = looked;
          });
    }

    /** The first look is for comparison and for the sizes only. */
    private CompletableFuture<ObservedItem[]> look(ReadSteps steps, boolean withItems) {
      ObservedItem[] observed = new ObservedItem[keys.size()];
      List<CompletableFuture<Void>> looks = new ArrayList<>(byGroup.size());
      byGroup.forEach((group, places) ->
          looks.add(
              steps
                  .leased(
                      router.group(group),
                      found -> found.observe(places.stream().map(keys::get).toList(), withItems))
                  .thenAccept(ofGroup -> {
                    for (int index = 0; index < places.size(); index++) {
                      observed[places.get(index)] = ofGroup.get(index);
                    }
                  })));
      return CompletableFuture.allOf(looks.toArray(CompletableFuture[]::new))
          .thenApply(_ -> observed);
    }

    ObservedItem[] found() {
      if (!reasons.isEmpty()) {
        throw new ApiException(ApiError.transactionCanceled(reasons));
      }
      return now;
    }
  }

  /** A reason for each item if any changed or is held; an empty list if none. */
  private static List<CancellationReason> conflicts(ObservedItem[] earlier, ObservedItem[] now) {
    List<CancellationReason> reasons = new ArrayList<>(now.length);
    boolean conflict = false;
    for (int index = 0; index < now.length; index++) {
      boolean still = now[index].isSince(earlier[index]);
      reasons.add(still ? CancellationReason.none() : TransactionErrors.conflict());
      conflict = conflict || !still;
    }
    return conflict ? reasons : List.of();
  }

  private static TransactGetItemsResponse answer(
      List<KeyedGet> gets, ObservedItem[] items, @Nullable ReturnConsumedCapacity asked) {
    if (TransactionSize.isExceeded(bytes(items))) {
      throw new ApiException(TransactionSize.readError());
    }
    List<ItemResponse> responses = new ArrayList<>(items.length);
    Map<String, Double> units = new LinkedHashMap<>();
    for (int index = 0; index < items.length; index++) {
      Get get = gets.get(index).get();
      StoredItem item = items[index].item();
      int size = StoredItem.sizeOf(item);
      units.merge(get.tableName(), CapacityUnits.readTransactional(size), Double::sum);
      responses.add(new ItemResponse(item == null ? null : projected(get, item)));
    }
    return new TransactGetItemsResponse(capacities(units, asked), responses);
  }

  private static @Nullable Item projected(Get get, StoredItem item) {
    if (get.projection().isAll()) {
      return item.item();
    }
    Item projected = get.projection().project(item.item());
    return projected.isEmpty() && !get.tellsEmptyItem() ? null : projected;
  }

  private static @Nullable List<ConsumedCapacity> capacities(
      Map<String, Double> units, @Nullable ReturnConsumedCapacity asked) {
    List<ConsumedCapacity> capacities = new ArrayList<>();
    units.forEach((table, used) -> {
      ConsumedCapacity capacity = ConsumedCapacities.ofTransactionReads(asked, table, used);
      if (capacity != null) {
        capacities.add(capacity);
      }
    });
    return capacities.isEmpty() ? null : capacities;
  }
}
