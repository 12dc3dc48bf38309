package dev.partita.model.expression;

import org.jspecify.annotations.Nullable;

/**
 * Errors in one expression that AWS reports only if the whole text is well-formed. Keeps the first
 * error of each kind; if there are several kinds, reports the one that AWS checks first. An
 * instance is used once.
 */
final class Faults {
  private @Nullable String parentheses;
  private @Nullable String unknownFunction;
  private @Nullable String misusedFunction;
  private @Nullable String reservedWord;
  private @Nullable String section;

  void redundantParentheses() {
    parentheses = "The expression has redundant parentheses;";
  }

  void unknownFunction(String name) {
    if (unknownFunction == null) {
      unknownFunction = "Invalid function name; function: " + name;
    }
  }

  /** Records a function that is not allowed here. */
  void misusedFunction(String name) {
    misused("The function is not allowed to be used this way in an expression; function: " + name);
  }

  /** Records a function that belongs to another kind of expression. */
  void foreignFunction(String expressionKind, String name) {
    misused("The function is not allowed in " + expressionKind + "; function: " + name);
  }

  private void misused(String reason) {
    if (misusedFunction == null) {
      misusedFunction = reason;
    }
  }

  void reservedWord(String word) {
    if (reservedWord == null) {
      reservedWord = "Attribute name is a reserved keyword; reserved keyword: " + word;
    }
  }

  void repeatedSection(String name) {
    if (section == null) {
      section = "The \"" + name + "\" section can only be used once in an update expression;";
    }
  }

  /** Throws the first error of a condition or projection in AWS's order, if there is any. */
  void throwAny(ExpressionKind kind) {
    throwFirst(kind, parentheses, unknownFunction, misusedFunction, reservedWord);
  }

  /** Throws the first error of an update in AWS's order, if there is any. */
  void throwAnyOfUpdate(ExpressionKind kind) {
    throwFirst(kind, reservedWord, unknownFunction, misusedFunction, section, parentheses);
  }

  private static void throwFirst(ExpressionKind kind, @Nullable String... reasons) {
    for (String reason : reasons) {
      if (reason != null) {
        throw kind.invalid(reason);
      }
    }
  }
}
