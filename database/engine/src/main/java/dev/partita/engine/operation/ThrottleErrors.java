package dev.partita.engine.operation;

import dev.partita.engine.capacity.Throttle;
import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.capacity.Throttle.Limit;
import dev.partita.engine.group.ThrottledException;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.RequestRouter;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.ThrottlingReason;
import java.util.List;

/**
 * The errors for requests that lack throughput. Type, text and reason depend on each other in ways
 * that AWS does not document.
 *
 * <p>Source: answers of AWS to over 10,000 throttled requests, October 2026; for a write that an
 * index on demand holds up, and for the account's quota, the API model and the developer guide.
 */
public final class ThrottleErrors {
  private static final String TABLE_UNITS =
      "The level of configured provisioned throughput for the table was exceeded. Consider"
          + " increasing your provisioning level with the UpdateTable API.";
  private static final String INDEX_UNITS =
      "The level of configured provisioned throughput for one or more global secondary indexes of"
          + " the table was exceeded. Consider increasing your provisioning level for the"
          + " under-provisioned global secondary indexes with the UpdateTable API";
  private static final String HOT_PARTITION =
      "Throughput exceeds the current capacity of your table or index. DynamoDB is automatically"
          + " scaling your table or index so please try again shortly. If exceptions persist, check"
          + " if you have a hot key: https://docs.aws.amazon.com/amazondynamodb/latest/"
          + "developerguide/bp-partition-key-design.html";
  private static final String HOT_INDEX =
      "Throughput exceeds the current capacity for one or more global secondary indexes. DynamoDB"
          + " is automatically scaling your index so please try again shortly.";
  private static final String MAXIMUM =
      "Throughput exceeds the maximum OnDemandThroughput configured on table or index";

  private static final String ACCOUNT =
      "Throughput exceeds the current throughput limit for your account. To request a limit"
          + " increase, contact AWS Support at https://aws.amazon.com/support";

  private ThrottleErrors() {}

  /** The error for a request to {@code table} that is refused. */
  public static ApiError of(Throttle throttle, TableDescriptor table, ServerIdentity identity) {
    boolean isWrite = throttle.access() == Access.WRITE;
    boolean isHeldByIndex = isWrite && throttle.index() != null;
    ThrottlingReason reason = reason(throttle, table.name(), identity);
    if (table.settings().billingMode() != BillingMode.PAY_PER_REQUEST) {
      return ApiError.throttled(
          ErrorType.PROVISIONED_THROUGHPUT_EXCEEDED,
          isHeldByIndex ? INDEX_UNITS : TABLE_UNITS,
          List.of(reason));
    }
    if (throttle.limit() == Limit.ACCOUNT) {
      return ApiError.throttled(ErrorType.REQUEST_LIMIT_EXCEEDED, ACCOUNT, List.of(reason));
    }
    if (throttle.limit() == Limit.MAX_ON_DEMAND) {
      return ApiError.throttled(ErrorType.THROTTLING, MAXIMUM, List.of(reason));
    }
    return ApiError.throttled(
        ErrorType.THROTTLING,
        isHeldByIndex ? HOT_INDEX : HOT_PARTITION,
        isWrite ? List.of(reason) : List.of());
  }

  /** The error for a read that a partition has refused. */
  static ApiError of(ThrottledException refused, RequestRouter router, ServerIdentity identity) {
    RequestRouter.Resource resource = router.resource(refused.tableId());
    return resource == null
        ? OperationErrors.resourceNotFound().error()
        : of(
            new Throttle(Access.READ, refused.limit(), resource.index()),
            resource.table(),
            identity);
  }

  private static ThrottlingReason reason(
      Throttle throttle, String tableName, ServerIdentity identity) {
    String index = throttle.index();
    return new ThrottlingReason(
        throttle.reason(),
        index == null ? identity.tableArn(tableName) : identity.indexArn(tableName, index));
  }
}
