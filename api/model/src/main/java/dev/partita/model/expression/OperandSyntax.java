package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A parsed operand with its placeholders. */
public sealed interface OperandSyntax {

  /**
   * A document path.
   *
   * @param elements names beginning with {@code #} are placeholders
   * @param literal the final path if there is no placeholder
   */
  record PathSyntax(List<PathElement> elements, @Nullable Path literal) implements OperandSyntax {

    /** A path without placeholders. */
    public static PathSyntax of(List<PathElement> elements) {
      return new PathSyntax(List.copyOf(elements), Path.of(elements));
    }
  }

  /**
   * A placeholder for a value, with its colon; in a statement {@code ?} and the position, from 0.
   */
  record ValueSyntax(String placeholder) implements OperandSyntax {}

  /** A function call. The name may be unknown. */
  record FunctionSyntax(String name, List<OperandSyntax> operands) implements OperandSyntax {}

  /** A value in the text. Only statements have these. */
  record LiteralSyntax(AttributeValue value) implements OperandSyntax {}

  /** A condition used as a boolean value. Only statements can compare it. */
  record TruthSyntax(ConditionSyntax condition) implements OperandSyntax {}
}
