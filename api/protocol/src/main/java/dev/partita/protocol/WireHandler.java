package dev.partita.protocol;

import dev.partita.model.api.RequestContext;

/**
 * The entry to the database for every protocol: a request in DynamoDB's JSON is validated,
 * forwarded to another node if it must be, and executed.
 */
@FunctionalInterface
public interface WireHandler {

  /**
   * Handles {@code request} for the caller in {@code context}. Never blocks and never throws.
   * {@code callback} may be called before this method returns.
   */
  void handle(RequestContext context, WireRequest request, WireCallback callback);
}
