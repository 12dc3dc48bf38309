package dev.partita.server.region;

import dev.partita.base.arn.Arn;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.Database;
import dev.partita.model.api.DescribeStreamRequest;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.GetShardIteratorRequest;
import dev.partita.model.api.ListStreamsRequest;
import dev.partita.model.api.OperationRequest;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.SentMembers;
import dev.partita.protocol.SentRequest;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests that name a resource of another configured region, or with accounts of another
 * account, by ARN. Without this they would act on the local table of the same name. A restore may
 * have its source in any region.
 */
public final class ForeignArns implements Database {
  private final Database database;
  private final Set<String> others;
  private final @Nullable String account;

  /** Guards the {@code database} of {@code region}. */
  public ForeignArns(Database database, String region, List<String> others) {
    this(database, others.stream().filter(other -> !other.equals(region)).toList(), null);
  }

  /** Guards the {@code database} of one of several accounts. */
  public static ForeignArns ofAccount(Database database, String account) {
    return new ForeignArns(database, List.of(), account);
  }

  private ForeignArns(Database database, List<String> others, @Nullable String account) {
    this.database = database;
    this.others = Set.copyOf(others);
    this.account = account;
  }

  @Override
  public void execute(ApiRequest request, ApiCallback callback) {
    execute(RequestContext.SERVICE, request, callback);
  }

  @Override
  public void execute(RequestContext context, ApiRequest request, ApiCallback callback) {
    for (String text : arns(context, request)) {
      Arn arn = Arn.parse(text);
      if (arn != null && arn.isDynamoDb() && others.contains(arn.region())) {
        callback.failed(
            ApiError.validation(
                "1 validation error detected: Invalid AWS region in '" + text + "'"));
        return;
      }
      if (arn != null && arn.isDynamoDb() && account != null && !account.equals(arn.account())) {
        callback.failed(
            new ApiError(
                ErrorType.ACCESS_DENIED,
                "Account " + account + " is not authorized to access resource: " + text));
        return;
      }
    }
    database.execute(context, request, callback);
  }

  private List<String> arns(RequestContext context, ApiRequest request) {
    return switch (request) {
      case DescribeStreamRequest describe -> List.of(describe.streamArn());
      case GetShardIteratorRequest get -> List.of(get.streamArn());
      case ListStreamsRequest list -> Stream.ofNullable(list.tableName()).toList();
      case OperationRequest<?> other
          when account == null && other.operation().name().startsWith("RestoreTable") ->
          List.of();
      case ApiRequest _ -> context instanceof SentRequest sent ? arns(sent) : List.of();
    };
  }

  private static List<String> arns(SentRequest sent) {
    SentMembers members = sent.members();
    return members == null ? sent.tableArns() : members.arns();
  }
}
