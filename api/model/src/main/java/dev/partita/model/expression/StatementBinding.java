package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.ItemSizes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Binds the parts of one PartiQL statement to its parameters. Errors have the same words as those
 * of expressions, but no prefix. All methods throw {@link ExpressionException} with AWS's message.
 */
public final class StatementBinding {
  private final PlaceholderValues placeholders;
  private final int count;

  /** The parameter values of the statement, in the order of the text. */
  public StatementBinding(List<AttributeValue> parameters) {
    Map<String, AttributeValue> values = HashMap.newHashMap(parameters.size());
    for (int position = 0; position < parameters.size(); position++) {
      values.put(parameter(position).placeholder(), parameters.get(position));
    }
    this.placeholders = new PlaceholderValues(Map.of(), values, 0);
    this.count = parameters.size();
  }

  /** The placeholder for the parameter at this position, from 0. */
  public static OperandSyntax.ValueSyntax parameter(int position) {
    return new OperandSyntax.ValueSyntax("?" + position);
  }

  /** The number of parameters. */
  public int count() {
    return count;
  }

  /** Binds a WHERE clause. */
  public Condition condition(ConditionSyntax syntax) {
    return new ConditionBinder(ExpressionKind.STATEMENT, placeholders).bind(syntax);
  }

  /** Binds the SET and REMOVE clauses. */
  public Update update(UpdateSyntax syntax) {
    return new UpdateBinder(ExpressionKind.STATEMENT, placeholders).bind(syntax);
  }

  /** The value of a parameter. */
  public AttributeValue value(OperandSyntax.ValueSyntax parameter) {
    return placeholders.resolve(ExpressionKind.STATEMENT, parameter);
  }

  /** The value of a parameter that becomes an attribute. */
  public AttributeValue attribute(OperandSyntax.ValueSyntax parameter) {
    AttributeValue value = value(parameter);
    if (ItemSizes.levels(value) > ItemSizes.LEVELS_MAX) {
      throw new ExpressionException(
          "Nesting Levels have exceeded supported limits: Attributes in the item have nested"
              + " levels beyond supported limit");
    }
    return value;
  }
}
