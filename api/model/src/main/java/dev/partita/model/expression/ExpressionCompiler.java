package dev.partita.model.expression;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.partita.model.AttributeValue;
import dev.partita.model.expression.OperandSyntax.PathSyntax;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses expressions and caches the results. Thread-safe; a process needs only one instance. */
public final class ExpressionCompiler {
  private static final int TEXT_BYTES_MAX = 4096;

  /**
   * Each cached text takes one place per this many characters, so that a long text displaces
   * several.
   */
  private static final int CHARS_PER_CACHE_PLACE = 32;

  private final Cache<String, ConditionSyntax> conditions;
  private final Cache<String, UpdateSyntax> updates;
  private final Cache<String, List<PathSyntax>> projections;

  /**
   * Caches up to {@code cachedTextsMax} texts each of conditions (of any kind), updates and
   * projections, and of each at most 32 times as many characters.
   */
  public ExpressionCompiler(int cachedTextsMax) {
    this.conditions = cache(cachedTextsMax);
    this.updates = cache(cachedTextsMax);
    this.projections = cache(cachedTextsMax);
  }

  private static <T> Cache<String, T> cache(int places) {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .maximumWeight(places)
        .<String, T>weigher((text, parsed) -> 1 + text.length() / CHARS_PER_CACHE_PLACE)
        .build();
  }

  /**
   * Checks the placeholders of one request. Null means that the request has none.
   *
   * @throws ExpressionException with AWS's message if a placeholder is malformed, if a map is
   *     empty, or if they are too large
   */
  public ExpressionBinding bind(
      @Nullable Map<String, String> names, @Nullable Map<String, AttributeValue> values) {
    long bytes = Placeholders.check(names, values);
    return new ExpressionBinding(
        this,
        new PlaceholderValues(
            names == null ? Map.of() : names, values == null ? Map.of() : values, bytes));
  }

  ConditionSyntax condition(ExpressionKind kind, String text) {
    return parsed(conditions, kind, text, source -> ConditionParser.parse(kind, source));
  }

  UpdateSyntax update(ExpressionKind kind, String text) {
    return parsed(updates, kind, text, UpdateParser::parse);
  }

  List<PathSyntax> projection(String text) {
    return parsed(projections, ExpressionKind.PROJECTION, text, ProjectionParser::parse);
  }

  /** The number of cached texts. */
  long cachedTexts() {
    conditions.cleanUp();
    updates.cleanUp();
    projections.cleanUp();
    return conditions.estimatedSize() + updates.estimatedSize() + projections.estimatedSize();
  }

  private static <T> T parsed(
      Cache<String, T> cache, ExpressionKind kind, String text, Function<String, T> parser) {
    T known = cache.getIfPresent(text);
    if (known != null) {
      return known;
    }
    if (text.isBlank()) {
      throw kind.invalid("The expression can not be empty;");
    }
    int size = text.getBytes(StandardCharsets.UTF_8).length;
    if (size > TEXT_BYTES_MAX) {
      throw kind.tooLarge(size);
    }
    T parsed = parser.apply(text);
    cache.put(text, parsed);
    return parsed;
  }
}
