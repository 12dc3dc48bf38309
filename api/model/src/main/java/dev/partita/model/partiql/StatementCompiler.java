package dev.partita.model.partiql;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.StatementBinding;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Parses statements and caches the results. Thread-safe; a process needs only one instance. */
public final class StatementCompiler {
  /**
   * Each cached text takes one place per this many characters, so that a long text displaces
   * several.
   */
  private static final int CHARS_PER_CACHE_PLACE = 256;

  private final Cache<String, Compiled> statements;

  private record Compiled(Statement statement, int parameters) {}

  /** Caches up to {@code cachedTextsMax} texts, and at most 256 times as many characters. */
  public StatementCompiler(int cachedTextsMax) {
    this.statements =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(cachedTextsMax)
            .<String, Compiled>weigher((text, ignored) -> 1 + text.length() / CHARS_PER_CACHE_PLACE)
            .build();
  }

  /**
   * Parses a statement and binds its parameters. Like AWS, ignores surplus ones.
   *
   * @throws ExpressionException with AWS's message if the statement is invalid
   */
  public BoundStatement bind(String text, StatementBinding parameters) {
    return bind(text, parameters, _ -> {});
  }

  /**
   * Like the method above, for ExecuteStatement. There, AWS checks the source before it refuses a
   * column that is not a path.
   *
   * @param sourceCheck called before such a refusal; may throw another error instead
   */
  public BoundStatement bind(
      String text, StatementBinding parameters, Consumer<TableSource> sourceCheck) {
    Compiled known = statements.getIfPresent(text);
    // With too few parameters, translate it again to find out which error comes first.
    if (known == null || parameters.count() < known.parameters) {
      StatementParser.Parsed parsed = StatementParser.parse(text);
      StatementTranslator translator = new StatementTranslator(parameters, sourceCheck);
      known = new Compiled(translator.translate(parsed.expression()), parsed.parameters());
      if (parameters.count() < known.parameters) {
        throw StatementFaults.parameterMissing();
      }
      statements.put(text, known);
    }
    return known.statement.bind(parameters);
  }

  /** The table of a statement that was used lately; null if it is not cached. */
  public @Nullable String tableOf(String text) {
    Compiled known = statements.getIfPresent(text);
    return known == null ? null : known.statement.table();
  }

  /** The number of cached texts. */
  long cachedTexts() {
    statements.cleanUp();
    return statements.estimatedSize();
  }
}
