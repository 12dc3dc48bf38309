package dev.partita.iam;

/** A policy document is invalid. The message is meant for its author. */
public final class PolicyException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int QUOTED_CHARS_MAX = 100;
  private static final String INVALID_PRINCIPAL = "Invalid principal in policy document.";

  /** An exception with a message for the author of the policy. */
  public PolicyException(String message) {
    super(message, null, false, false);
  }

  /** The document names a principal that is malformed or does not exist. */
  public static PolicyException invalidPrincipal() {
    return new PolicyException(INVALID_PRINCIPAL);
  }

  /** Whether it came from {@link #invalidPrincipal}. */
  public boolean isAboutPrincipal() {
    return INVALID_PRINCIPAL.equals(getMessage());
  }

  /** Quotes part of a document: shortened, and without control characters. */
  public static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.codePoints()
        .limit(QUOTED_CHARS_MAX)
        .forEach(letter -> quoted.appendCodePoint(Character.isISOControl(letter) ? '?' : letter));
    return quoted.append(text.length() > QUOTED_CHARS_MAX ? "...\"" : "\"").toString();
  }
}
