package dev.partita.access.authorization;

import dev.partita.iam.Decision;

/**
 * The decision on one action of a request.
 *
 * @param operation the request's name in the API, such as TransactWriteItems
 * @param action such as {@code dynamodb:PutItem}
 * @param message the text of the error; empty if the action is allowed
 */
public record Verdict(
    Requester requester,
    String operation,
    String action,
    String resource,
    Decision decision,
    String message) {

  /** Whether the policies allow the action. */
  public boolean allowed() {
    return decision.allowed();
  }
}
