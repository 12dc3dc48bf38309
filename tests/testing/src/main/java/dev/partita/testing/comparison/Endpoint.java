package dev.partita.testing.comparison;

import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.reference.Reply;

/** A server with DynamoDB's API, or a model of one. */
@FunctionalInterface
public interface Endpoint {

  /** Sends one operation and waits for the response. */
  Reply send(GeneratedOperation operation);
}
