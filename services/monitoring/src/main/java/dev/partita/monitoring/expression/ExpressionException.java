package dev.partita.monitoring.expression;

/** An expression is wrong. The message is what AWS says behind "Error in expression". */
final class ExpressionException extends RuntimeException {
  private static final long serialVersionUID = 1;

  ExpressionException(String message) {
    super(message);
  }

  static ExpressionException syntax() {
    return new ExpressionException("Invalid syntax");
  }
}
