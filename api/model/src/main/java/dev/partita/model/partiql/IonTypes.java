package dev.partita.model.partiql;

import java.util.regex.Pattern;

/**
 * Finds the type of an Ion literal in backquotes, because AWS's error names it.
 *
 * <p>Source: the text format of Amazon Ion. The type depends on the beginning of the text; the rest
 * need not be valid.
 */
final class IonTypes {
  private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}(-|T).*");
  private static final Pattern NUMBER = Pattern.compile("-?\\d.*");
  private static final Pattern WHOLE = Pattern.compile("-?(\\d[\\d_]*|0[xXbB][\\p{XDigit}_]*)");

  private IonTypes() {}

  static String of(String text) {
    String literal = text.strip();
    if (TIMESTAMP.matcher(literal).matches()) {
      return "TIMESTAMP";
    }
    if (NUMBER.matcher(literal).matches()) {
      if (WHOLE.matcher(literal).matches()) {
        return "INT";
      }
      return literal.contains("e") || literal.contains("E") ? "FLOAT" : "DECIMAL";
    }
    if (literal.startsWith("\"") || literal.startsWith("'''")) {
      return "STRING";
    }
    if (literal.startsWith("{{")) {
      return literal.substring(2).stripLeading().startsWith("\"") ? "CLOB" : "BLOB";
    }
    return switch (literal) {
      case "true", "false" -> "BOOL";
      case "null" -> "NULL";
      default -> {
        if (literal.startsWith("{")) {
          yield "STRUCT";
        }
        if (literal.startsWith("[")) {
          yield "LIST";
        }
        yield literal.startsWith("(") ? "SEXP" : "SYMBOL";
      }
    };
  }
}
