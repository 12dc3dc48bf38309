package dev.partita.base;

import java.util.regex.Pattern;

/** The form of names that operators choose and that stand in certificates, logs and metrics. */
final class Name {
  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

  private Name() {}

  /** Throws {@link IllegalArgumentException} if {@code text} cannot name {@code what}. */
  static void check(String what, String text) {
    if (!FORM.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' cannot name "
              + what
              + ": it takes 1 to 63 letters, digits, '.', '_' and '-',"
              + " the first a letter or a digit");
    }
  }
}
