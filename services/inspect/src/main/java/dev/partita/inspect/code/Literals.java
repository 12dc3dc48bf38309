package dev.partita.inspect.code;

import dev.partita.inspect.remedy.Wire;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** String literals. */
final class Literals {
  private Literals() {}

  /** For JSON and JavaScript. */
  static String json(String text) {
    return quoted(text.chars(), unit -> "\\u%04x".formatted(unit));
  }

  /** For Python and YAML, which do not join escaped surrogates. */
  static String python(String text) {
    return quoted(
        text.codePoints(),
        point -> (Character.isBmpCodePoint(point) ? "\\u%04x" : "\\U%08x").formatted(point));
  }

  /** Java translates Unicode escapes before it parses, so control characters are octal. */
  static String java(String text) {
    return quoted(text.chars(), unit -> (unit < ' ' ? "\\%03o" : "\\u%04x").formatted(unit));
  }

  /** HCL starts a template at a brace after a dollar or percent sign. */
  static String terraform(String text) {
    return python(text).replace("{", "\\u007b");
  }

  /** JSON as one word of a POSIX shell. */
  static String shell(Object tree) {
    return Wire.json(tree)
        .chars()
        .mapToObj(unit ->
            unit == '\'' || unit > '~' ? "\\u%04x".formatted(unit) : Character.toString(unit))
        .collect(Collectors.joining("", "'", "'"));
  }

  private static String quoted(IntStream characters, IntFunction<String> escape) {
    return characters
        .mapToObj(next ->
            next < ' ' || next > '~'
                ? escape.apply(next)
                : (next == '"' || next == '\\' ? "\\" : "") + Character.toString(next))
        .collect(Collectors.joining("", "\"", "\""));
  }
}
