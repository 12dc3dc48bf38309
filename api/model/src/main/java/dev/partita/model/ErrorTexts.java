package dev.partita.model;

/** Words that many of AWS's errors share. */
public final class ErrorTexts {
  /** The beginning of many texts of ValidationExceptions. */
  public static final String INVALID_VALUES = "One or more parameter values were invalid: ";

  private ErrorTexts() {}
}
