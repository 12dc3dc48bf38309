package dev.partita.model;

/** A number that breaks a rule of DynamoDB. The message is AWS's. Has no stack trace. */
public final class NumberRuleException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NumberRuleException(String message) {
    super(message, null, false, false);
  }
}
