package dev.partita.engine.operation.read;

import dev.partita.base.Bytes;
import dev.partita.engine.capacity.Throttle.Limit;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.ThrottledException;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.ConsumedCapacities;
import dev.partita.engine.operation.ReadRunner;
import dev.partita.engine.operation.RequestExpressions;
import dev.partita.engine.operation.RequestFaults;
import dev.partita.engine.operation.ServingTables;
import dev.partita.engine.router.ReadFlow;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.CapacityUnits;
import dev.partita.model.Item;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.BatchGetItemRequest;
import dev.partita.model.api.BatchGetItemResponse;
import dev.partita.model.api.ConsumedCapacity;
import dev.partita.model.api.KeysAndAttributes;
import dev.partita.model.api.ResponseMemory;
import dev.partita.model.api.ReturnConsumedCapacity;
import dev.partita.model.expression.Projection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * BatchGetItem: up to 100 keys over several tables. A key is returned in UnprocessedKeys when the
 * answer has 16 MB, when 1 MB was read of its partition, or when memory or throughput is lacking;
 * if nothing could be read for lack of throughput, the request fails.
 */
public final class BatchGetItem {
  private static final long RESPONSE_BYTES_MAX = 16L << 20;
  private static final long PARTITION_BYTES_MAX = 1L << 20;
  private static final int READ_AT_ONCE = 10;

  private final RequestExpressions expressions;
  private final RequestRouter router;
  private final ReadRunner reads;
  private final @Nullable RequestFaults faults;

  public BatchGetItem(
      RequestExpressions expressions,
      RequestRouter router,
      ReadRunner reads,
      @Nullable RequestFaults faults) {
    this.expressions = expressions;
    this.router = router;
    this.reads = reads;
    this.faults = faults;
  }

  /** The part of a request that goes to one table. */
  private record TablePlan(
      String name,
      TableDescriptor table,
      KeysAndAttributes asked,
      Projection projection,
      List<byte[]> keys) {
    boolean consistent() {
      return Boolean.TRUE.equals(asked.consistentRead());
    }
  }

  public void execute(BatchGetItemRequest request, ApiCallback callback) {
    Map<String, Projection> projections = new HashMap<>();
    request
        .requestItems()
        .forEach((name, asked) -> projections.put(name, projection(request, asked)));
    List<TablePlan> plans = new ArrayList<>();
    request
        .requestItems()
        .forEach((name, asked) ->
            plans.add(plan(name, asked, projections.getOrDefault(name, Projection.all()))));
    reads.run(
        ReadFlow.items(plans.getFirst().table()),
        callback,
        steps -> {
          Answer answer = new Answer(plans, new ResponseMemory(callback::reserve));
          return steps
              .each(answer::next)
              .thenApply(_ -> answer.response(request.returnConsumedCapacity()));
        });
  }

  private Projection projection(BatchGetItemRequest request, KeysAndAttributes asked) {
    return expressions.bind(
        request,
        asked.expressionAttributeNames(),
        null,
        binding ->
            RequestExpressions.projection(
                binding, asked.projectionExpression(), asked.attributesToGet()));
  }

  private TablePlan plan(String name, KeysAndAttributes asked, Projection projection) {
    TableDescriptor table = ServingTables.find(router, name);
    List<byte[]> keys = new ArrayList<>(asked.keys().size());
    Set<Bytes> distinct = new HashSet<>();
    for (Item key : asked.keys()) {
      byte[] storageKey = ItemKeys.ofKey(table, key);
      distinct.add(Bytes.wrap(storageKey));
      keys.add(storageKey);
    }
    if (distinct.size() < keys.size()) {
      throw ApiException.validation("Provided list of item keys contains duplicates");
    }
    return new TablePlan(name, table, asked, projection, keys);
  }

  private static KeysAndAttributes withKeys(KeysAndAttributes asked, List<Item> keys) {
    return new KeysAndAttributes(
        keys,
        asked.attributesToGet(),
        asked.consistentRead(),
        asked.projectionExpression(),
        asked.expressionAttributeNames());
  }

  /** Reads the keys of all tables one table after the other, until the answer is full. */
  private final class Answer {
    private final List<TableRead> reads = new ArrayList<>();
    private final ResponseMemory memory;
    private int place;
    private long responseBytes;

    Answer(List<TablePlan> plans, ResponseMemory memory) {
      this.memory = memory;
      plans.forEach(plan -> reads.add(new TableRead(plan)));
    }

    /** Reads some keys; null after the last. */
    @Nullable CompletableFuture<?> next() {
      while (place < reads.size()) {
        CompletableFuture<?> some = reads.get(place).next(this);
        if (some != null) {
          return some;
        }
        place++;
      }
      return null;
    }

    BatchGetItemResponse response(@Nullable ReturnConsumedCapacity returnConsumedCapacity) {
      ThrottledException refusal = reads.getFirst().refusal;
      if (refusal != null && reads.stream().allMatch(read -> read.units == 0)) {
        throw refusal;
      }
      Map<String, List<Item>> responses = new LinkedHashMap<>();
      Map<String, KeysAndAttributes> unprocessed = new LinkedHashMap<>();
      List<ConsumedCapacity> capacities = new ArrayList<>();
      for (TableRead read : reads) {
        String name = read.plan.name;
        responses.put(name, read.items);
        if (!read.unprocessed.isEmpty()) {
          unprocessed.put(name, withKeys(read.plan.asked, read.unprocessed));
        }
        ConsumedCapacity capacity = ConsumedCapacities.of(returnConsumedCapacity, name, read.units);
        if (capacity != null) {
          capacities.add(capacity);
        }
      }
      return new BatchGetItemResponse(
          responses, unprocessed, capacities.isEmpty() ? null : capacities);
    }
  }

  /** Reads the keys of one table, some at once, until a limit is met. */
  private final class TableRead {
    private final TablePlan plan;
    private final Map<PartitionId, Long> bytesByPartition = new HashMap<>();
    private final List<Item> items = new ArrayList<>();
    private final List<Item> unprocessed = new ArrayList<>();

    /** Places of keys that are still to be read. */
    private final ArrayDeque<Integer> waiting = new ArrayDeque<>();

    /** Why some keys were not read; null if all were. */
    private @Nullable ThrottledException refusal;

    private double units;
    private long largestPartitionBytes;

    TableRead(TablePlan plan) {
      this.plan = plan;
      int size = plan.keys.size();
      int carriedOut = faults == null ? size : faults.carriedOut(plan.name, size);
      for (int place = 0; place < carriedOut; place++) {
        waiting.add(place);
      }
      unprocessed.addAll(plan.asked.keys().subList(carriedOut, size));
    }

    @Nullable CompletableFuture<?> next(Answer answer) {
      List<Integer> places = new ArrayList<>(READ_AT_ONCE);
      while (places.size() < READ_AT_ONCE && !waiting.isEmpty()) {
        int place = waiting.removeFirst();
        if (isPartitionFull(place)) {
          unprocessed.add(plan.asked.keys().get(place));
        } else {
          places.add(place);
        }
      }
      if (places.isEmpty()) {
        return null;
      }
      return read(places)
          .handle((found, failure) -> {
            if (failure != null) {
              turnAway(places, ReadRunner.thrown(failure));
              return null;
            }
            for (int index = 0; index < found.size(); index++) {
              take(places.get(index), found.get(index), answer);
            }
            return null;
          });
    }

    /** Such a key would be returned as unprocessed, so reading it is wasted. */
    private boolean isPartitionFull(int place) {
      return largestPartitionBytes > PARTITION_BYTES_MAX
          && bytesByPartition.getOrDefault(router.partition(plan.table, plan.keys.get(place)), 0L)
              > PARTITION_BYTES_MAX;
    }

    private CompletableFuture<List<@Nullable StoredItem>> read(List<Integer> places) {
      try {
        List<byte[]> keys = places.stream().map(plan.keys::get).toList();
        return router.read(plan.table, keys, plan.consistent());
      } catch (ThrottledException refused) {
        return CompletableFuture.failedFuture(refused);
      }
    }

    /** The client gets those keys back that lack throughput; the others are read again. */
    private void turnAway(List<Integer> places, RuntimeException failure) {
      if (!(failure instanceof ThrottledException refused)) {
        throw failure;
      }
      refusal = refused;
      for (int place : places.reversed()) {
        waiting.addFirst(place);
      }
      waiting.removeIf(place -> {
        boolean isRefused =
            refused.limit() != Limit.KEY_RANGE
                || router.partition(plan.table, plan.keys.get(place)).equals(refused.partition());
        return isRefused && unprocessed.add(plan.asked.keys().get(place));
      });
    }

    private void take(int index, @Nullable StoredItem found, Answer answer) {
      int size = StoredItem.sizeOf(found);
      PartitionId partition = router.partition(plan.table, plan.keys.get(index));
      long partitionBytes = bytesByPartition.getOrDefault(partition, 0L);
      if (answer.responseBytes + size > RESPONSE_BYTES_MAX
          || partitionBytes > PARTITION_BYTES_MAX
          || !answer.memory.grow(size)) {
        unprocessed.add(plan.asked.keys().get(index));
        return;
      }
      bytesByPartition.put(partition, partitionBytes + size);
      largestPartitionBytes = Math.max(largestPartitionBytes, partitionBytes + size);
      answer.responseBytes += size;
      units += CapacityUnits.read(size, plan.consistent());
      if (found != null) {
        items.add(plan.projection.isAll() ? found.item() : plan.projection.project(found.item()));
      }
    }
  }
}
