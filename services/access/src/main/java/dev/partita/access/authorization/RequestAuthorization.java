package dev.partita.access.authorization;

import dev.partita.access.authorization.Checks.Check;
import dev.partita.access.resource.ResourceArn;
import dev.partita.engine.operation.OperationErrors;
import dev.partita.engine.operation.RequestTarget;
import dev.partita.engine.stream.StreamArn;
import dev.partita.engine.stream.Streams;
import dev.partita.iam.AccessRequest;
import dev.partita.iam.ConditionKeys;
import dev.partita.iam.Decision;
import dev.partita.iam.Policy;
import dev.partita.iam.PolicyKind;
import dev.partita.iam.Principal;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.BatchExecuteStatementRequest;
import dev.partita.model.api.BatchGetItemRequest;
import dev.partita.model.api.BatchStatementRequest;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.DeleteItemRequest;
import dev.partita.model.api.DescribeStreamRequest;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.ExecuteStatementRequest;
import dev.partita.model.api.ExecuteTransactionRequest;
import dev.partita.model.api.GetItemRequest;
import dev.partita.model.api.GetRecordsRequest;
import dev.partita.model.api.GetShardIteratorRequest;
import dev.partita.model.api.ListStreamsRequest;
import dev.partita.model.api.OperationRequest;
import dev.partita.model.api.ParameterizedStatement;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.QueryRequest;
import dev.partita.model.api.RequestContext;
import dev.partita.model.api.ScanRequest;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.TransactWriteItemsRequest;
import dev.partita.model.api.UpdateItemRequest;
import dev.partita.model.permission.Permission;
import dev.partita.model.permission.SourceTable;
import dev.partita.protocol.SentMembers;
import dev.partita.protocol.SentRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides all parts of a request of DynamoDB or its streams, and enforces the result. */
final class RequestAuthorization {
  private final Enforcement enforcement;
  private final Authorizer authorizer;
  private final Resources resources;
  private final Streams streams;
  private final ItemChecks items;
  private final StatementChecks statements;
  private final boolean callersAreForeign;

  RequestAuthorization(
      Enforcement enforcement, Authorizer authorizer, Resources resources, Streams streams) {
    this(enforcement, authorizer, resources, streams, /* callersAreForeign= */ false);
  }

  /** For requests whose context is a {@link ForeignCaller}. */
  static RequestAuthorization ofForeignCallers(
      Authorizer authorizer, Resources resources, Streams streams) {
    return new RequestAuthorization(
        ForeignCaller.ENFORCEMENT, authorizer, resources, streams, /* callersAreForeign= */ true);
  }

  private RequestAuthorization(
      Enforcement enforcement,
      Authorizer authorizer,
      Resources resources,
      Streams streams,
      boolean callersAreForeign) {
    this.callersAreForeign = callersAreForeign;
    this.enforcement = enforcement;
    this.authorizer = authorizer;
    this.resources = resources;
    this.streams = streams;
    this.items = new ItemChecks(resources);
    this.statements = new StatementChecks(resources);
  }

  /** The error; null if the request continues. May throw an ApiException for a malformed ARN. */
  @Nullable ApiError check(RequestContext context, Requester requester, ApiRequest request) {
    SentRequest sent = context instanceof SentRequest wrapped ? wrapped : null;
    Checks checks = new Checks();
    if (sent != null) {
      sent.tableArns().forEach(checks::sent);
    }
    collect(request, sent == null ? null : sent.members(), checks);
    Call call =
        new Call(
            SentRequest.unwrap(context),
            requester,
            RequestTarget.of(request, RequestTarget.Lookup.NONE).operation());
    if (checks.all().isEmpty() && request instanceof OperationRequest<?>) {
      Decision unmapped = Decision.of(Decision.Outcome.IMPLICIT_DENY, PolicyKind.IDENTITY);
      return deny(call, "dynamodb:" + call.operation, "*", "*", unmapped);
    }
    boolean hasPlainName = sent != null && sent.hasPlainName();
    for (String arn : checks.sentArns()) {
      // A plain name means a table of the caller's own account.
      if (!ResourceArn.accountOf(arn).equals(resources.identity().accountId())
          || (callersAreForeign && hasPlainName)) {
        return denyForeign(call, checks, arn, hasPlainName);
      }
    }
    String daxCluster = requester.daxCluster();
    if (daxCluster != null && !(request instanceof OperationRequest<?>)) {
      checks.addDax(resources.arn("dax", "cache/" + daxCluster));
    }
    return decideAll(call, checks);
  }

  /** The same for what another service needs. The first permission names the operation. */
  @Nullable ApiError checkAll(
      RequestContext context, Requester requester, List<Permission> needed) {
    Checks checks = new Checks();
    for (Permission permission : needed) {
      String action = permission.action();
      String text = permission.resource();
      ResourceArn arn = action.startsWith("dynamodb:") ? ResourceArn.parse(text) : null;
      Resource resource = arn == null ? Resource.bare(text) : resources.of(arn);
      checks.add(
          new Check(
              action, resource, ConditionKeys.of(permission.keys()), permission.needsAllow()));
    }
    String first = needed.getFirst().action();
    return decideAll(new Call(context, requester, first.substring(first.indexOf(':') + 1)), checks);
  }

  /** The same for a source that only the restore operation can find. */
  @Nullable ApiError checkSource(RequestContext context, Requester requester, SourceTable source) {
    String action = "RestoreTableToPointInTime";
    // Nobody can remove the policy of a lost table, so it must not bar the root from recovering it.
    boolean recovers = source.keepsPolicy() && requester.principal().type() == Principal.Type.ROOT;
    String document = recovers ? null : source.policy();
    Resource table =
        new Resource(
            source.arn(),
            source.tags(),
            document == null ? null : Policy.stored(PolicyKind.RESOURCE, source.arn(), document));
    Checks checks = new Checks();
    checks.add(action, table);
    if (!source.sharesIdentities()) {
      checks.add(action, new Resource(source.arn(), source.tags(), null));
    }
    return decideAll(new Call(context, requester, action), checks);
  }

  private record Call(RequestContext context, Requester requester, String operation) {}

  private @Nullable ApiError decideAll(Call call, Checks checks) {
    List<Verdict> verdicts = new ArrayList<>(1);
    boolean lackedSchema = false;
    for (Check check : checks.all()) {
      String action = check.action();
      String arn = check.resource().arn();
      Decision decision = decide(call.requester, action, check.resource(), check.keys());
      if (isWaived(call.requester, check, decision)) {
        continue;
      }
      if (!decision.allowed()) {
        return deny(call, action, arn, spelling(arn, checks.sentArns()), decision);
      }
      if (callersAreForeign && needsKey(call.operation) && resources.hasAwsManagedKey(arn)) {
        Decision unshared = Decision.of(Decision.Outcome.IMPLICIT_DENY, PolicyKind.RESOURCE);
        return deny(
            call,
            action,
            arn,
            unshared,
            new ApiError(
                ErrorType.ACCESS_DENIED,
                "The table is encrypted with an AWS managed key,"
                    + " which another account cannot use"));
      }
      lackedSchema |= ItemAccess.lackedSchema(check.keys());
      if (!isListed(verdicts, action, arn)) {
        verdicts.add(new Verdict(call.requester, call.operation, action, arn, decision, ""));
      }
    }
    for (Verdict verdict : verdicts) {
      if (!enforcement.enforce(call.context, verdict)) {
        return new ApiError(ErrorType.ACCESS_DENIED, "Access is denied");
      }
    }
    // The table might appear before the engine looks for it, and its keys were never checked. In a
    // batch of statements, a missing table fails only its own statements.
    return lackedSchema && !call.operation.equals("BatchExecuteStatement")
        ? OperationErrors.resourceNotFound().error()
        : null;
  }

  /**
   * Whether an operation reads or writes items. Source: the developer guide's "Resource-based
   * policy considerations"; the words of AWS's error are unknown.
   */
  private static boolean needsKey(String operation) {
    return operation.matches(".*Items?|Query|Scan|GetRecords");
  }

  /** Whether a check that no policy denies needs no Allow of its own. */
  private boolean isWaived(Requester requester, Check check, Decision decision) {
    if (decision.outcome() != Decision.Outcome.IMPLICIT_DENY) {
      return decision.allowed() && !check.needsAllow();
    }
    Check other = check.substitute();
    return !check.needsAllow()
        || (other != null
            && decide(requester, other.action(), other.resource(), other.keys()).allowed());
  }

  private static boolean isListed(List<Verdict> verdicts, String action, String arn) {
    for (Verdict verdict : verdicts) {
      if (verdict.action().equals(action) && verdict.resource().equals(arn)) {
        return true;
      }
    }
    return false;
  }

  /** Decides an action on any ARN, or on {@code *}. */
  Decision explain(Requester requester, String action, String arn, ConditionKeys keys) {
    ResourceArn parsed = ResourceArn.parse(arn);
    if (parsed != null && !parsed.account().equals(resources.identity().accountId())) {
      return Decision.of(Decision.Outcome.IMPLICIT_DENY, PolicyKind.RESOURCE);
    }
    return decide(
        requester, action, parsed == null ? Resource.bare(arn) : resources.of(parsed), keys);
  }

  private Decision decide(
      Requester requester, String action, Resource resource, ConditionKeys keys) {
    if (callersAreForeign) {
      return decideForeign(requester, action, resource, keys);
    }
    // The root user can always remove a policy that locks everybody out.
    boolean unlocks =
        requester.principal().type() == Principal.Type.ROOT
            && action.equalsIgnoreCase("dynamodb:DeleteResourcePolicy");
    return authorizer.decide(
        requester,
        new AccessRequest(action, resource.arn(), keys.or(resource.keys())),
        unlocks ? null : resource.policy());
  }

  /** Another account needs an Allow in the resource's policy, even for its root user. */
  private Decision decideForeign(
      Requester requester, String action, Resource resource, ConditionKeys keys) {
    ConditionKeys owner =
        ConditionKeys.of(Map.of("aws:resourceaccount", List.of(resources.identity().accountId())));
    AccessRequest request =
        new AccessRequest(action, resource.arn(), keys.or(resource.keys()).or(owner));
    Decision decision = authorizer.decide(requester, request, resource.policy());
    return decision.allowed() && decision.kind() != PolicyKind.RESOURCE
        ? Decision.of(Decision.Outcome.IMPLICIT_DENY, PolicyKind.RESOURCE)
        : decision;
  }

  private @Nullable ApiError deny(
      Call call, String action, String arn, String spelled, Decision decision) {
    String message = decision.message(call.requester.principal(), action, spelled);
    return deny(call, action, arn, decision, new ApiError(ErrorType.ACCESS_DENIED, message));
  }

  private @Nullable ApiError deny(
      Call call, String action, String arn, Decision decision, ApiError error) {
    Verdict verdict =
        new Verdict(call.requester, call.operation, action, arn, decision, error.message());
    return enforcement.enforce(call.context, verdict) ? null : error;
  }

  private @Nullable ApiError denyForeign(
      Call call, Checks checks, String arn, boolean hasPlainName) {
    ApiError error = ForeignAccounts.error(call.operation, checks.sentArns(), hasPlainName);
    Decision decision = Decision.of(Decision.Outcome.IMPLICIT_DENY, PolicyKind.RESOURCE);
    return deny(call, "dynamodb:" + call.operation, arn, decision, error);
  }

  /** A canonical ARN with the partition and region that the request used. */
  private static String spelling(String canonical, List<String> sentArns) {
    ResourceArn own = ResourceArn.parse(canonical);
    for (String text : sentArns) {
      ResourceArn sent = ResourceArn.parse(text);
      if (own != null && sent != null && (own.path() + "/").startsWith(sent.path() + "/")) {
        return text + own.path().substring(sent.path().length());
      }
    }
    return canonical;
  }

  private void collect(ApiRequest request, @Nullable SentMembers members, Checks checks) {
    switch (request) {
      case GetItemRequest get -> items.get(get, checks);
      case PutItemRequest put -> items.put(put, checks);
      case UpdateItemRequest update -> items.update(update, checks);
      case DeleteItemRequest delete -> items.delete(delete, checks);
      case QueryRequest query -> items.query(query, checks);
      case ScanRequest scan -> items.scan(scan, checks);
      case BatchGetItemRequest batch -> items.batchGet(batch, checks);
      case BatchWriteItemRequest batch -> items.batchWrite(batch, checks);
      case TransactGetItemsRequest gets -> items.transactGet(gets, checks);
      case TransactWriteItemsRequest writes -> items.transactWrite(writes, checks);
      case ExecuteStatementRequest one ->
          statements.add(
              one.statement(),
              one.parameters(),
              one.returnValuesOnConditionCheckFailure(),
              null,
              checks);
      case BatchExecuteStatementRequest batch -> {
        for (BatchStatementRequest one : batch.statements()) {
          statements.add(
              one.statement(),
              one.parameters(),
              one.returnValuesOnConditionCheckFailure(),
              null,
              checks);
        }
      }
      case ExecuteTransactionRequest transaction -> {
        for (ParameterizedStatement one : transaction.transactStatements()) {
          statements.add(
              one.statement(),
              one.parameters(),
              one.returnValuesOnConditionCheckFailure(),
              "ExecuteTransaction",
              checks);
        }
      }
      case ListStreamsRequest list ->
          checks.add("ListStreams", resources.listing(list.tableName(), "stream"));
      case DescribeStreamRequest describe -> named("DescribeStream", describe.streamArn(), checks);
      case GetShardIteratorRequest get -> named("GetShardIterator", get.streamArn(), checks);
      case GetRecordsRequest get ->
          stream("GetRecords", streams.streamOf(get.shardIterator()), checks);
      case OperationRequest<?> other -> {
        if (members != null) {
          new ControlChecks(resources, other.operation().name(), members, checks).add();
        }
      }
    }
  }

  private void named(String action, String streamArn, Checks checks) {
    StreamArn stream = StreamArn.parse(streamArn);
    if (stream != null) {
      checks.sent(streamArn);
    }
    stream(action, stream, checks);
  }

  /** The engine rejects a malformed ARN and a forged iterator, having parsed them the same way. */
  private void stream(String action, @Nullable StreamArn stream, Checks checks) {
    if (stream != null) {
      checks.add(action, resources.stream(stream.tableName(), stream.label()));
    }
  }
}
