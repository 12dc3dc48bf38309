package dev.partita.testing.reference;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A typed request to DynamoDB. */
public sealed interface Operation {

  /** ReturnConsumedCapacity. */
  enum Capacity {
    NONE,
    TOTAL,
    INDEXES
  }

  /** ReturnValues. */
  enum ReturnValues {
    NONE,
    ALL_OLD,
    UPDATED_OLD,
    ALL_NEW,
    UPDATED_NEW
  }

  /** CreateTable with on-demand capacity. */
  record CreateTable(TableDefinition table) implements Operation {}

  /** DeleteTable. */
  record DeleteTable(String table) implements Operation {}

  /** DescribeTable. */
  record DescribeTable(String table) implements Operation {}

  /** The options shared by the three single writes. */
  record WriteOptions(
      Guard guard,
      ReturnValues returnValues,
      boolean oldOnFailure,
      Capacity capacity,
      boolean metrics) {

    /** Options without item collection metrics. */
    public WriteOptions(
        Guard guard, ReturnValues returnValues, boolean oldOnFailure, Capacity capacity) {
      this(guard, returnValues, oldOnFailure, capacity, false);
    }
  }

  /** PutItem. */
  record PutItem(String table, Value.MapValue item, WriteOptions options) implements Operation {}

  /** DeleteItem. */
  record DeleteItem(String table, Value.MapValue key, WriteOptions options) implements Operation {}

  /** UpdateItem. */
  record UpdateItem(String table, Value.MapValue key, Update update, WriteOptions options)
      implements Operation {}

  /** GetItem. */
  record GetItem(
      String table,
      Value.MapValue key,
      Projection projection,
      boolean consistent,
      Capacity capacity)
      implements Operation {}

  /** The parameter Select, or none. */
  enum Select {
    UNSET,
    ALL_ATTRIBUTES,
    ALL_PROJECTED_ATTRIBUTES,
    SPECIFIC_ATTRIBUTES,
    COUNT
  }

  /** The options shared by Query and Scan. */
  record ReadOptions(
      Guard filter,
      Projection projection,
      Select select,
      Optional<Integer> limit,
      Optional<Value.MapValue> start,
      boolean consistent,
      Capacity capacity) {

    /** The same read from another ExclusiveStartKey. */
    public ReadOptions startingAt(Value.MapValue key) {
      return new ReadOptions(
          filter, projection, select, limit, Optional.of(key), consistent, capacity);
    }

    /** The same read without Limit. */
    public ReadOptions unlimited() {
      return new ReadOptions(
          filter, projection, select, Optional.empty(), start, consistent, capacity);
    }

    /** Whether the response contains only a count, without items. */
    public boolean counts() {
      return select == Select.COUNT;
    }
  }

  /** The condition that a partition key has this value. */
  record KeyEquality(String name, Value value) {}

  /** A condition on a sort key. BETWEEN has two operands, the others have one. */
  record SortCondition(String name, LegacyCondition.Operator operator, List<Value> operands) {
    public SortCondition {
      operands = List.copyOf(operands);
    }
  }

  /**
   * KeyConditionExpression, or the legacy parameter KeyConditions.
   *
   * @param partition one, or several for an index with several partition keys
   * @param sort may be empty; several only for an index with several sort keys
   */
  record KeyCondition(List<KeyEquality> partition, List<SortCondition> sort, boolean legacy) {
    public KeyCondition {
      partition = List.copyOf(partition);
      sort = List.copyOf(sort);
    }

    /** A condition on the key of a table. */
    public KeyCondition(String name, Value value, Optional<SortCondition> sort, boolean legacy) {
      this(List.of(new KeyEquality(name, value)), sort.map(List::of).orElse(List.of()), legacy);
    }
  }

  /** Query of a table or of one of its indexes. */
  record Query(
      String table, Optional<String> index, KeyCondition key, boolean forward, ReadOptions options)
      implements Operation {

    /** The same Query with other options. */
    public Query with(ReadOptions others) {
      return new Query(table, index, key, forward, others);
    }
  }

  /** One segment of a parallel Scan. */
  record Segment(int segment, int totalSegments) {}

  /** Scan of a table or of one of its indexes. */
  record Scan(String table, Optional<String> index, Optional<Segment> segment, ReadOptions options)
      implements Operation {}

  /** The reads of a BatchGetItem from one table. */
  record BatchRead(List<Value.MapValue> keys, Projection projection, boolean consistent) {
    public BatchRead {
      keys = List.copyOf(keys);
    }
  }

  /** BatchGetItem, grouped by table. */
  record BatchGetItem(SortedMap<String, BatchRead> reads, Capacity capacity) implements Operation {
    public BatchGetItem {
      reads = Collections.unmodifiableSortedMap(new TreeMap<>(reads));
    }
  }

  /** One write of a BatchWriteItem. */
  sealed interface BatchWrite {}

  /** PutRequest. */
  record BatchPut(Value.MapValue item) implements BatchWrite {}

  /** DeleteRequest. */
  record BatchDelete(Value.MapValue key) implements BatchWrite {}

  /** BatchWriteItem, grouped by table. */
  record BatchWriteItem(SortedMap<String, List<BatchWrite>> writes, Capacity capacity)
      implements Operation {
    public BatchWriteItem {
      writes = Collections.unmodifiableSortedMap(new TreeMap<>(writes));
    }
  }

  /**
   * Reads the whole stream of a table. This takes several requests. The response has the records
   * under {@code Records}; those of each item are in order.
   */
  record ReadStream(String table) implements Operation {}

  /** One action of a TransactWriteItems. */
  sealed interface TransactWrite {

    /** The table of the item. */
    String table();

    /** The condition on the item. */
    Guard guard();

    /** Whether to return the item if the condition fails. */
    boolean oldOnFailure();
  }

  /** Put. */
  record TransactPut(String table, Value.MapValue item, Guard guard, boolean oldOnFailure)
      implements TransactWrite {}

  /** Update. */
  record TransactUpdate(
      String table, Value.MapValue key, UpdateExpression update, Guard guard, boolean oldOnFailure)
      implements TransactWrite {}

  /** Delete. */
  record TransactDelete(String table, Value.MapValue key, Guard guard, boolean oldOnFailure)
      implements TransactWrite {}

  /** ConditionCheck. */
  record TransactCheck(String table, Value.MapValue key, Guard guard, boolean oldOnFailure)
      implements TransactWrite {}

  /** TransactWriteItems. */
  record TransactWriteItems(List<TransactWrite> writes, Optional<String> token, Capacity capacity)
      implements Operation {
    public TransactWriteItems {
      writes = List.copyOf(writes);
    }

    /** The same request with a token that begins with {@code prefix}, if it has one. */
    public TransactWriteItems withTokenPrefix(String prefix) {
      return new TransactWriteItems(writes, token.map(prefix::concat), capacity);
    }
  }

  /** One Get of a TransactGetItems. */
  record TransactGet(String table, Value.MapValue key, Projection projection) {}

  /** TransactGetItems. */
  record TransactGetItems(List<TransactGet> gets, Capacity capacity) implements Operation {
    public TransactGetItems {
      gets = List.copyOf(gets);
    }
  }

  /** The operation's name in the API. */
  default String name() {
    return getClass().getSimpleName();
  }
}
