package dev.partita.model.expression;

import java.util.List;

/** A parsed condition with its placeholders. */
public sealed interface ConditionSyntax {

  /** True if all of two or more conditions are. */
  record And(List<ConditionSyntax> parts) implements ConditionSyntax {}

  /** True if any of two or more conditions is. */
  record Or(List<ConditionSyntax> parts) implements ConditionSyntax {}

  /** True if the condition is false. */
  record Not(ConditionSyntax part) implements ConditionSyntax {}

  /** A comparison of two operands. */
  record Comparison(Comparator comparator, OperandSyntax left, OperandSyntax right)
      implements ConditionSyntax {}

  /** {@code operand BETWEEN low AND high}. */
  record Between(OperandSyntax operand, OperandSyntax low, OperandSyntax high)
      implements ConditionSyntax {}

  /** {@code operand IN (candidates)}. */
  record In(OperandSyntax operand, List<OperandSyntax> candidates) implements ConditionSyntax {}

  /** A function that returns true or false. */
  record Call(OperandSyntax.FunctionSyntax function) implements ConditionSyntax {}
}
