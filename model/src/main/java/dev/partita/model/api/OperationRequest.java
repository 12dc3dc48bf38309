package dev.partita.model.api;

/** A request for an {@link Operation} that brings its own requests. */
public record OperationRequest<R>(Operation<R> operation, R request) implements ApiRequest {

  /** Calls {@link Operation#execute}. */
  public void execute(ApiCallback callback) {
    execute(RequestContext.SERVICE, callback);
  }

  /** The same, for the caller in {@code context}. */
  public void execute(RequestContext context, ApiCallback callback) {
    operation.execute(context, request, callback);
  }
}
