package dev.partita.monitoring.expression;

import dev.partita.monitoring.series.Series;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What SEARCH looks for.
 *
 * <p>Source: AWS, "CloudWatch search expression syntax".
 */
final class SearchTerm {
  private static final Pattern TOKEN =
      Pattern.compile("\\s*(\"(?:[^\"\\\\]|\\\\.)*+\"|[(){},=]|[^\\s\"(){},=]+)");

  /** Where the letters of a name begin a new word. */
  private static final Pattern WORD = Pattern.compile("[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\\d+");

  private static final int DEPTH_MAX = 50;

  private final List<String> tokens = new ArrayList<>();
  private int place;
  private int depth;

  private SearchTerm(String text) {
    Matcher matcher = TOKEN.matcher(text.strip());
    int end = 0;
    while (matcher.lookingAt()) {
      tokens.add(matcher.group(1));
      end = matcher.end();
      matcher.region(end, text.strip().length());
    }
    if (end != text.strip().length() || tokens.isEmpty()) {
      throw ExpressionException.syntax();
    }
  }

  /**
   * Finds the metrics that a text describes.
   *
   * @throws ExpressionException if it is wrong
   */
  static Predicate<Series> parse(String text) {
    SearchTerm term = new SearchTerm(text);
    Predicate<Series> schema = term.schema();
    Predicate<Series> rest = term.place < term.tokens.size() ? term.either() : _ -> true;
    if (term.place < term.tokens.size()) {
      throw ExpressionException.syntax();
    }
    return schema.and(rest);
  }

  private String present() {
    return place < tokens.size() ? tokens.get(place) : "";
  }

  private boolean takes(String expected) {
    if (!present().equals(expected)) {
      return false;
    }
    place++;
    return true;
  }

  private String next() {
    String token = present();
    if (token.isEmpty() || "(){},=".contains(token)) {
      throw ExpressionException.syntax();
    }
    place++;
    return token;
  }

  private static boolean isExact(String token) {
    return token.startsWith("\"");
  }

  private static String plain(String token) {
    return isExact(token)
        ? token.substring(1, token.length() - 1).replaceAll("\\\\(.)", "$1")
        : token;
  }

  /** A namespace and exactly the dimensions that a metric has. */
  private Predicate<Series> schema() {
    if (!takes("{")) {
      return _ -> true;
    }
    String namespace = plain(next());
    Set<String> names = new HashSet<>();
    while (takes(",")) {
      names.add(plain(next()));
    }
    if (!takes("}")) {
      throw ExpressionException.syntax();
    }
    takes(",");
    return series ->
        namespace.equals(series.namespace()) && series.dimensionValues().keySet().equals(names);
  }

  private Predicate<Series> either() {
    Predicate<Series> found = all();
    while (takes("OR")) {
      found = found.or(all());
    }
    return found;
  }

  private Predicate<Series> all() {
    Predicate<Series> found = one();
    while (!present().isEmpty() && !present().equals("OR") && !present().equals(")")) {
      takes("AND");
      found = found.and(one());
    }
    return found;
  }

  private Predicate<Series> one() {
    if (++depth > DEPTH_MAX) {
      throw ExpressionException.syntax();
    }
    Predicate<Series> found;
    if (takes("NOT")) {
      found = one().negate();
    } else if (takes("(")) {
      found = either();
      if (!takes(")")) {
        throw ExpressionException.syntax();
      }
    } else {
      String token = next();
      found = takes("=") ? values(plain(token)) : value(null, token);
    }
    depth--;
    return found;
  }

  /** One value of a property, or several: {@code TableName=("a" OR "b")}. */
  private Predicate<Series> values(String property) {
    if (!takes("(")) {
      return value(property, next());
    }
    Predicate<Series> found = value(property, next());
    while (takes("OR")) {
      found = found.or(value(property, next()));
    }
    if (!takes(")")) {
      throw ExpressionException.syntax();
    }
    return found;
  }

  private static Predicate<Series> value(@Nullable String property, String token) {
    String wanted = plain(token);
    return series ->
        texts(series, property).stream()
            .anyMatch(text -> isExact(token) ? text.equals(wanted) : hasWords(text, wanted));
  }

  /** What is looked through: a property, or all that a metric has. */
  private static Collection<String> texts(Series series, @Nullable String property) {
    Map<String, String> dimensions = series.dimensionValues();
    String name = series.key().metric().awsName();
    if (property == null) {
      List<String> all = new ArrayList<>(List.of(series.namespace(), name));
      all.addAll(dimensions.keySet());
      all.addAll(dimensions.values());
      return all;
    }
    return switch (property) {
      case "MetricName" -> List.of(name);
      case "Namespace" -> List.of(series.namespace());
      default -> {
        String value = dimensions.get(property);
        yield value == null ? List.of() : List.of(value);
      }
    };
  }

  private static boolean hasWords(String text, String wanted) {
    return Collections.indexOfSubList(words(text), words(wanted)) >= 0
        || letters(text).equals(letters(wanted));
  }

  private static List<String> words(String text) {
    return WORD.matcher(text).results().map(word -> word.group().toLowerCase(Locale.ROOT)).toList();
  }

  private static String letters(String text) {
    return text.replaceAll("[^a-zA-Z0-9]", "").toLowerCase(Locale.ROOT);
  }
}
