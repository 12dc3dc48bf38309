package dev.partita.model.expression;

/**
 * The places of an expression: six request parameters, UpdateExpression a second time for
 * transactions, and PartiQL statements.
 */
enum ExpressionKind {
  CONDITION("ConditionExpression"),
  FILTER("FilterExpression"),
  KEY_CONDITION("KeyConditionExpression"),
  SEARCH_CONDITION("SearchConditionExpression"),
  PROJECTION("ProjectionExpression"),
  UPDATE("UpdateExpression"),
  TRANSACTED_UPDATE("UpdateExpression"),
  STATEMENT("");

  private final String parameter;

  ExpressionKind(String parameter) {
    this.parameter = parameter;
  }

  /**
   * The error for a text that is longer than AWS allows. In transactions, the message for an
   * UpdateExpression does not contain its length.
   */
  ExpressionException tooLarge(int size) {
    String fault = "Expression size has exceeded the maximum allowed size;";
    return invalid(this == TRANSACTED_UPDATE ? fault : fault + " expression size: " + size);
  }

  /**
   * The error for an invalid expression of this kind, in AWS's words. For a statement, it is just
   * the reason.
   */
  ExpressionException invalid(String reason) {
    return new ExpressionException(
        this == STATEMENT ? reason : "Invalid " + parameter + ": " + reason);
  }
}
