package dev.partita.model.expression;

import dev.partita.model.ErrorTexts;
import dev.partita.model.NumberRuleException;

/**
 * An expression, legacy condition or statement is invalid or cannot be applied to the item. The
 * message is AWS's, without the prefix of the operation. Has no stack trace.
 */
public final class ExpressionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** An error in AWS's words. */
  public ExpressionException(String message) {
    super(message, null, false, false);
  }

  /**
   * One or more parameter values were invalid.
   *
   * @param problem which rule they break, in AWS's words
   */
  public static ExpressionException invalidValues(String problem) {
    return new ExpressionException(ErrorTexts.INVALID_VALUES + problem);
  }

  /** The result of a computation in the expression cannot be stored as a number. */
  ExpressionException(NumberRuleException cause) {
    super(cause.getMessage(), null, false, false);
  }
}
