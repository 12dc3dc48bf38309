package dev.partita.model.api;

/** Carries out requests. The protocol calls it, the engine implements it. */
public interface Database {

  /**
   * Starts a request of Partita itself and returns without blocking. The callback may run before
   * this method returns. Never throws, whatever the request contains.
   */
  void execute(ApiRequest request, ApiCallback callback);

  /**
   * The same, for the caller in {@code context}. A database that wraps another one must override
   * this and pass the context on.
   */
  default void execute(RequestContext context, ApiRequest request, ApiCallback callback) {
    execute(request, callback);
  }
}
