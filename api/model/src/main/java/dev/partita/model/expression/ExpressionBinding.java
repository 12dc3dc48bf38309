package dev.partita.model.expression;

import dev.partita.model.expression.OperandSyntax.PathSyntax;
import java.util.ArrayList;
import java.util.List;

/**
 * Binds the expressions of one request to its placeholders. Used for one request by one thread. All
 * methods throw {@link ExpressionException} with AWS's message.
 */
public final class ExpressionBinding {
  private final ExpressionCompiler compiler;
  private final PlaceholderValues placeholders;

  ExpressionBinding(ExpressionCompiler compiler, PlaceholderValues placeholders) {
    this.compiler = compiler;
    this.placeholders = placeholders;
  }

  /** Binds a ConditionExpression. */
  public Condition condition(String text) {
    return condition(ExpressionKind.CONDITION, text);
  }

  /** Binds a FilterExpression. */
  public Condition filter(String text) {
    return condition(ExpressionKind.FILTER, text);
  }

  /** Binds a KeyConditionExpression. */
  public KeyCondition keyCondition(String text) {
    return KeyCondition.ofExpression(condition(ExpressionKind.KEY_CONDITION, text));
  }

  /** Binds a SearchConditionExpression. */
  public SearchCondition searchCondition(String text) {
    return new SearchConditionBinder(placeholders)
        .bind(compiler.condition(ExpressionKind.SEARCH_CONDITION, text));
  }

  private Condition condition(ExpressionKind kind, String text) {
    return new ConditionBinder(kind, placeholders).bind(compiler.condition(kind, text));
  }

  /** Binds a ProjectionExpression. */
  public Projection projection(String text) {
    List<PathSyntax> syntax = compiler.projection(text);
    List<Path> paths = new ArrayList<>(syntax.size());
    for (PathSyntax path : syntax) {
      paths.add(placeholders.resolve(ExpressionKind.PROJECTION, path));
    }
    return Projection.ofPaths(ExpressionKind.PROJECTION, paths);
  }

  /** Binds an UpdateExpression of UpdateItem. */
  public Update update(String text) {
    return update(ExpressionKind.UPDATE, text);
  }

  /** Binds an UpdateExpression in a transaction. */
  public Update transactedUpdate(String text) {
    return update(ExpressionKind.TRANSACTED_UPDATE, text);
  }

  private Update update(ExpressionKind kind, String text) {
    return new UpdateBinder(kind, placeholders).bind(compiler.update(kind, text));
  }

  /**
   * Checks that all placeholders were used. Call this once, after binding all expressions of the
   * request.
   *
   * @throws ExpressionException if no expression used a given name or value
   */
  public void checkAllUsed() {
    placeholders.checkAllUsed();
  }
}
