package dev.partita.model.partiql;

import dev.partita.model.expression.ExpressionException;

/** Errors of statements, in AWS's words where they are known. */
final class StatementFaults {
  private StatementFaults() {}

  /** A syntax error. */
  static ExpressionException malformed(String detail) {
    return new ExpressionException("Statement wasn't well formed, can't be processed: " + detail);
  }

  /** A semantic error that AWS reports with its position. */
  static ExpressionException at(String message, SqlToken token) {
    return new ExpressionException(message + " at " + token.position());
  }

  /** The error for a part of PartiQL that DynamoDB does not support. */
  static ExpressionException unsupportedToken(String name, SqlToken token) {
    return at("Unsupported token in expression: " + name, token);
  }

  /** The error for a request with fewer parameters than the statement has. */
  static ExpressionException parameterMissing() {
    return new ExpressionException("Number of parameters in request and statement don't match.");
  }

  /** The error for too many operators. AWS stops counting at the first surplus one. */
  static ExpressionException tooManyOperators() {
    return new ExpressionException(
        "The expression contains too many operators; operator count: 301");
  }
}
