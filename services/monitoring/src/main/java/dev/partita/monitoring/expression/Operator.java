package dev.partita.monitoring.expression;

/** Operators between two values, with what binds most last. Truth is 1, and all but 0 is true. */
enum Operator {
  OR("OR", 0),
  AND("AND", 1),
  EQUAL("==", 2),
  NOT_EQUAL("!=", 2),
  AT_MOST("<=", 2),
  AT_LEAST(">=", 2),
  LESS("<", 2),
  GREATER(">", 2),
  PLUS("+", 3),
  MINUS("-", 3),
  TIMES("*", 4),
  BY("/", 4),
  POWER("^", 5);

  static final int LEVELS = 5;

  private final String text;
  private final int level;

  Operator(String text, int level) {
    this.text = text;
    this.level = level;
  }

  String text() {
    return text;
  }

  int level() {
    return level;
  }

  private static double truth(boolean holds) {
    return holds ? 1 : 0;
  }

  double of(double left, double right) {
    return switch (this) {
      case OR -> truth(left != 0 || right != 0);
      case AND -> truth(left != 0 && right != 0);
      case EQUAL -> truth(left == right);
      case NOT_EQUAL -> truth(left != right);
      case AT_MOST -> truth(left <= right);
      case AT_LEAST -> truth(left >= right);
      case LESS -> truth(left < right);
      case GREATER -> truth(left > right);
      case PLUS -> left + right;
      case MINUS -> left - right;
      case TIMES -> left * right;
      case BY -> left / right;
      case POWER -> Math.pow(left, right);
    };
  }
}
