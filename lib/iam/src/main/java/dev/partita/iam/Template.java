package dev.partita.iam;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A value in a policy that may contain variables such as {@code ${aws:username}}. */
final class Template {
  private final List<Part> parts;
  private final @Nullable Glob constant;

  private sealed interface Part {}

  private record Tokens(int[] tokens) implements Part {}

  private record Variable(String key, @Nullable String fallback) implements Part {}

  private Template(List<Part> parts) {
    this.parts = parts;
    this.constant =
        parts.size() == 1 && parts.getFirst() instanceof Tokens(int[] tokens)
            ? new Glob(tokens)
            : null;
  }

  /**
   * Compiles a value.
   *
   * @param wildcards whether {@code *} and {@code ?} are wildcards
   * @param variables whether the policy's version has variables
   */
  static Template parse(String text, boolean wildcards, boolean variables) {
    List<Part> parts = new ArrayList<>();
    IntStream.Builder tokens = IntStream.builder();
    int at = 0;
    while (at < text.length()) {
      if (!variables || !text.startsWith("${", at)) {
        tokens.add(wildcards ? Glob.token(text.charAt(at)) : text.charAt(at));
        at++;
        continue;
      }
      int end = text.indexOf('}', at);
      if (end < 0) {
        throw invalid(text);
      }
      String content = text.substring(at + 2, end).strip();
      if (content.equals("*") || content.equals("?") || content.equals("$")) {
        tokens.add(content.charAt(0));
      } else {
        parts.add(new Tokens(tokens.build().toArray()));
        parts.add(variable(content, text));
        tokens = IntStream.builder();
      }
      at = end + 1;
    }
    parts.add(new Tokens(tokens.build().toArray()));
    return new Template(List.copyOf(parts));
  }

  private static Variable variable(String content, String text) {
    int comma = content.indexOf(',');
    String key = (comma < 0 ? content : content.substring(0, comma)).strip();
    if (key.isEmpty() || key.contains("${")) {
      throw invalid(text);
    }
    String fallback = null;
    if (comma >= 0) {
      String quoted = content.substring(comma + 1).strip();
      if (quoted.length() < 2 || !quoted.startsWith("'") || !quoted.endsWith("'")) {
        throw invalid(text);
      }
      fallback = quoted.substring(1, quoted.length() - 1);
    }
    return new Variable(key.toLowerCase(Locale.ROOT), fallback);
  }

  private static PolicyException invalid(String text) {
    return new PolicyException("Invalid policy variable in " + PolicyException.quote(text));
  }

  /** The keys of its variables, in lower case. */
  List<String> keys() {
    return parts.stream()
        .flatMap(part -> part instanceof Variable each ? Stream.of(each.key) : Stream.empty())
        .toList();
  }

  /** Those of {@link #keys} without which it matches nothing. */
  List<String> keysWithoutFallback() {
    return parts.stream()
        .flatMap(part ->
            part instanceof Variable each && each.fallback == null
                ? Stream.of(each.key)
                : Stream.empty())
        .toList();
  }

  /** The pattern; null if it has variables. */
  @Nullable Glob constant() {
    return constant;
  }

  /** Whether the first variable comes after the first five parts of an ARN. */
  boolean variesOnlyInLastArnPart() {
    return constant != null
        || (parts.getFirst() instanceof Tokens(int[] tokens) && new Glob(tokens).hasAllArnParts());
  }

  /** The pattern for a request; null if a variable has no value. Values contain no wildcards. */
  @Nullable Glob expand(Evaluation evaluation) {
    if (constant != null) {
      return constant;
    }
    IntStream.Builder expanded = IntStream.builder();
    for (Part part : parts) {
      switch (part) {
        case Tokens(int[] tokens) -> {
          evaluation.spend(tokens.length);
          for (int token : tokens) {
            expanded.add(token);
          }
        }
        case Variable(String key, String fallback) -> {
          List<String> values = Evaluation.isMultivalued(key) ? List.of() : evaluation.values(key);
          String value = values.size() == 1 ? values.getFirst() : fallback;
          if (value == null) {
            return null;
          }
          evaluation.spend(value.length());
          value.chars().forEach(expanded);
        }
      }
    }
    return new Glob(expanded.build().toArray());
  }
}
