package dev.partita.engine;

import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.Operation;
import dev.partita.model.api.OperationRequest;

/** Requests for the operations that make theirs themselves. */
public final class EngineRequests {
  private EngineRequests() {}

  /** A request for the operation of {@code engine} that is a {@code type}. */
  public static <R> ApiRequest of(Engine engine, Class<? extends Operation<R>> type, R request) {
    for (Operation<?> operation : engine.operations()) {
      if (type.isInstance(operation)) {
        return new OperationRequest<>(type.cast(operation), request);
      }
    }
    throw new AssertionError("no " + type);
  }
}
