package dev.partita.engine.operation.table;

import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.Operation;
import dev.partita.model.api.RequestContext;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** DescribeEndpoints: the server itself, at the address that the client called. */
public final class DescribeEndpoints implements Operation<DescribeEndpoints.Request> {
  private static final long CACHE_MINUTES = 1_440;

  private final Supplier<String> endpoint;

  /** Returns {@code endpoint}, host and port, if a request does not say which it called. */
  public DescribeEndpoints(Supplier<String> endpoint) {
    this.endpoint = endpoint;
  }

  /** Has no members. */
  public record Request() {}

  @Override
  public String name() {
    return "DescribeEndpoints";
  }

  @Override
  public StructureBinding<Request> bind(Slots slots) {
    return input -> new Request();
  }

  @Override
  public void execute(Request request, ApiCallback callback) {
    execute(RequestContext.SERVICE, request, callback);
  }

  @Override
  public void execute(RequestContext context, Request request, ApiCallback callback) {
    AnswerMembers server =
        new AnswerMembers()
            .add("Address", Objects.requireNonNullElseGet(context.endpoint(), endpoint))
            .add("CachePeriodInMinutes", CACHE_MINUTES);
    callback.completed(new AnswerMembers().addStructures("Endpoints", List.of(server)));
  }
}
