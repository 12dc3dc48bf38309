package dev.partita.monitoring.metric;

import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A metric that DynamoDB or DAX publishes. The codes are stored and never change.
 *
 * <p>Source: AWS, "DynamoDB Metrics and dimensions".
 */
public enum Metric {
  CONSUMED_READ(1, "ConsumedReadCapacityUnits", Of.RESOURCE),
  CONSUMED_WRITE(2, "ConsumedWriteCapacityUnits", Of.RESOURCE),
  PROVISIONED_READ(3, "ProvisionedReadCapacityUnits", Of.RESOURCE),
  PROVISIONED_WRITE(4, "ProvisionedWriteCapacityUnits", Of.RESOURCE),
  ON_DEMAND_MAX_READ(5, "OnDemandMaxReadRequestUnits", Of.RESOURCE),
  ON_DEMAND_MAX_WRITE(6, "OnDemandMaxWriteRequestUnits", Of.RESOURCE),
  READ_THROTTLES(7, "ReadThrottleEvents", Of.RESOURCE),
  WRITE_THROTTLES(8, "WriteThrottleEvents", Of.RESOURCE),
  READ_PROVISIONED_THROTTLES(9, "ReadProvisionedThroughputThrottleEvents", Of.RESOURCE),
  WRITE_PROVISIONED_THROTTLES(10, "WriteProvisionedThroughputThrottleEvents", Of.RESOURCE),
  READ_KEY_RANGE_THROTTLES(11, "ReadKeyRangeThroughputThrottleEvents", Of.RESOURCE),
  WRITE_KEY_RANGE_THROTTLES(12, "WriteKeyRangeThroughputThrottleEvents", Of.RESOURCE),
  READ_ON_DEMAND_THROTTLES(13, "ReadMaxOnDemandThroughputThrottleEvents", Of.RESOURCE),
  WRITE_ON_DEMAND_THROTTLES(14, "WriteMaxOnDemandThroughputThrottleEvents", Of.RESOURCE),
  READ_ACCOUNT_THROTTLES(15, "ReadAccountLimitThrottleEvents", Of.RESOURCE),
  WRITE_ACCOUNT_THROTTLES(16, "WriteAccountLimitThrottleEvents", Of.RESOURCE),
  THROTTLED_REQUESTS(17, "ThrottledRequests", Of.OPERATION),
  LATENCY(18, "SuccessfulRequestLatency", Of.OPERATION),
  SYSTEM_ERRORS(19, "SystemErrors", Of.OPERATION),
  RETURNED_ITEMS(20, "ReturnedItemCount", Of.OPERATION),
  FAILED_CONDITIONS(21, "ConditionalCheckFailedRequests", Of.TABLE),
  CONFLICTS(22, "TransactionConflict", Of.TABLE),
  EXPIRED_ITEMS(23, "TimeToLiveDeletedItemCount", Of.TABLE),
  USER_ERRORS(24, "UserErrors", Of.ACCOUNT),
  INDEX_CONSUMED_WRITE(25, "OnlineIndexConsumedWriteCapacity", Of.INDEX),
  INDEX_PROGRESS(26, "OnlineIndexPercentageProgress", Of.INDEX),
  STREAM_BYTES(27, "ReturnedBytes", Of.STREAM),
  STREAM_RECORDS(28, "ReturnedRecordsCount", Of.STREAM),
  ACCOUNT_MAX_READS(29, "AccountMaxReads", Of.ACCOUNT),
  ACCOUNT_MAX_WRITES(30, "AccountMaxWrites", Of.ACCOUNT),
  TABLE_MAX_READS(31, "AccountMaxTableLevelReads", Of.ACCOUNT),
  TABLE_MAX_WRITES(32, "AccountMaxTableLevelWrites", Of.ACCOUNT),
  ACCOUNT_READ_SHARE(33, "AccountProvisionedReadCapacityUtilization", Of.ACCOUNT),
  ACCOUNT_WRITE_SHARE(34, "AccountProvisionedWriteCapacityUtilization", Of.ACCOUNT),
  TABLE_READ_SHARE(35, "MaxProvisionedTableReadCapacityUtilization", Of.ACCOUNT),
  TABLE_WRITE_SHARE(36, "MaxProvisionedTableWriteCapacityUtilization", Of.ACCOUNT),
  REPLICATION_LATENCY(37, "ReplicationLatency", Of.REPLICA),
  VECTOR_SEARCH_BYTES(38, "VectorSearchRequestBytes", Of.VECTOR_INDEX),
  VECTOR_WRITE_BYTES(39, "VectorWriteRequestBytes", Of.VECTOR_INDEX),
  DAX_ITEM_CACHE_HITS(101, "ItemCacheHits", Of.DAX),
  DAX_ITEM_CACHE_MISSES(102, "ItemCacheMisses", Of.DAX),
  DAX_QUERY_CACHE_HITS(103, "QueryCacheHits", Of.DAX),
  DAX_QUERY_CACHE_MISSES(104, "QueryCacheMisses", Of.DAX),
  DAX_SCAN_CACHE_HITS(105, "ScanCacheHits", Of.DAX),
  DAX_SCAN_CACHE_MISSES(106, "ScanCacheMisses", Of.DAX),
  DAX_GET_ITEM_REQUESTS(107, "GetItemRequestCount", Of.DAX),
  DAX_BATCH_GET_ITEM_REQUESTS(108, "BatchGetItemRequestCount", Of.DAX),
  DAX_PUT_ITEM_REQUESTS(109, "PutItemRequestCount", Of.DAX),
  DAX_UPDATE_ITEM_REQUESTS(110, "UpdateItemRequestCount", Of.DAX),
  DAX_DELETE_ITEM_REQUESTS(111, "DeleteItemRequestCount", Of.DAX),
  DAX_BATCH_WRITE_ITEM_REQUESTS(112, "BatchWriteItemRequestCount", Of.DAX),
  DAX_QUERY_REQUESTS(113, "QueryRequestCount", Of.DAX),
  DAX_SCAN_REQUESTS(114, "ScanRequestCount", Of.DAX),
  DAX_TRANSACT_GET_ITEMS_REQUESTS(115, "TransactGetItemsCount", Of.DAX),
  DAX_TRANSACT_WRITE_ITEMS_REQUESTS(116, "TransactWriteItemsCount", Of.DAX),
  DAX_TOTAL_REQUESTS(117, "TotalRequestCount", Of.DAX),
  DAX_ERROR_REQUESTS(118, "ErrorRequestCount", Of.DAX),
  DAX_FAULT_REQUESTS(119, "FaultRequestCount", Of.DAX),
  DAX_FAILED_REQUESTS(120, "FailedRequestCount", Of.DAX),
  DAX_THROTTLED_REQUESTS(121, "ThrottledRequestCount", Of.DAX),
  DAX_EVICTED_BYTES(122, "EvictedSize", Of.DAX),
  DAX_CLIENT_CONNECTIONS(123, "ClientConnections", Of.DAX),
  DAX_CACHED_BYTES(124, "EstimatedDbSize", Of.DAX);

  private static final Map<String, Metric> BY_NAME =
      Arrays.stream(values()).collect(Collectors.toMap(Metric::awsName, Function.identity()));
  private static final Map<Integer, Metric> BY_CODE =
      Arrays.stream(values()).collect(Collectors.toMap(Metric::code, Function.identity()));

  private final int code;
  private final String awsName;
  private final Of of;

  /** What a value belongs to, beside the table. */
  public enum Of {
    /** The table itself or one of its global indexes. */
    RESOURCE,
    /** A global index. */
    INDEX,
    /** An operation of the API. */
    OPERATION,
    /** The stream with a label, as GetRecords reads it. */
    STREAM,
    TABLE,
    /** All DAX nodes, a cluster, or a node as {@code CLUSTER/NODE}. */
    DAX,
    /** Not even a table. */
    ACCOUNT,
    /** The region that receives the writes of a global table. */
    REPLICA,
    /** A vector index. */
    VECTOR_INDEX
  }

  Metric(int code, String awsName, Of of) {
    this.code = code;
    this.awsName = awsName;
    this.of = of;
  }

  /** The metric with a name; null if DynamoDB has none, or Partita does not measure it. */
  public static @Nullable Metric named(String awsName) {
    return BY_NAME.get(awsName);
  }

  /** The metric with a stored code; null if it is of a later version. */
  public static @Nullable Metric ofCode(int code) {
    return BY_CODE.get(code);
  }

  /** What is stored. */
  public int code() {
    return code;
  }

  /** Its name on AWS. */
  public String awsName() {
    return awsName;
  }

  /** What its values belong to. */
  public Of of() {
    return of;
  }

  /** The unit as CloudWatch names it. */
  public String unit() {
    return switch (this) {
      case LATENCY, REPLICATION_LATENCY -> "Milliseconds";
      case STREAM_BYTES,
          VECTOR_SEARCH_BYTES,
          VECTOR_WRITE_BYTES,
          DAX_EVICTED_BYTES,
          DAX_CACHED_BYTES ->
          "Bytes";
      case INDEX_PROGRESS,
          ACCOUNT_READ_SHARE,
          ACCOUNT_WRITE_SHARE,
          TABLE_READ_SHARE,
          TABLE_WRITE_SHARE ->
          "Percent";
      default -> "Count";
    };
  }

  /** Whether its values are recorded in a {@link Histogram}, which percentiles need. */
  public boolean hasHistogram() {
    return this == LATENCY || this == REPLICATION_LATENCY;
  }

  /** Whether there is a value for each minute, 0 if nothing happened. */
  public boolean isZeroWhenIdle() {
    return this == CONSUMED_READ || this == CONSUMED_WRITE;
  }

  /** Whether the last value holds until there is another one. */
  public boolean isSetting() {
    return switch (this) {
      case PROVISIONED_READ, PROVISIONED_WRITE, ON_DEMAND_MAX_READ, ON_DEMAND_MAX_WRITE -> true;
      default -> of == Of.ACCOUNT && this != USER_ERRORS;
    };
  }
}
