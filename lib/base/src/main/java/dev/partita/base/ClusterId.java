package dev.partita.base;

/**
 * Names a cluster, so that nodes of different ones never take each other for their own.
 *
 * @param text 1 to 63 letters, digits, {@code .}, {@code _} and {@code -}; begins with a letter or
 *     a digit
 */
public record ClusterId(String text) {
  /**
   * Checks the form.
   *
   * @throws IllegalArgumentException with words for whoever chose the name
   */
  public ClusterId {
    Name.check("a cluster", text);
  }

  @Override
  public String toString() {
    return text;
  }
}
