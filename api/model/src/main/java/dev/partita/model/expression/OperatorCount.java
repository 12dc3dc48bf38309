package dev.partita.model.expression;

/**
 * Limits the number of operators in one expression, and thereby the depth of its tree. An instance
 * is used once.
 */
final class OperatorCount {
  private static final int OPERATORS_MAX = 300;

  private final ExpressionKind kind;
  private int operators;

  OperatorCount(ExpressionKind kind) {
    this.kind = kind;
  }

  void operator() {
    operators++;
    if (operators > OPERATORS_MAX) {
      throw kind.invalid(
          "The expression contains too many operators; operator count: " + operators);
    }
  }
}
