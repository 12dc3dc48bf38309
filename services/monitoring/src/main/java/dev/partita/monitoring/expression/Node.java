package dev.partita.monitoring.expression;

import java.util.List;

/** A part of an expression. */
sealed interface Node {
  record Constant(double number) implements Node {}

  /** Something in quotes, or a word such as REPEAT. */
  record Word(String text) implements Node {}

  /** The result of another query of the request. */
  record Reference(String id) implements Node {}

  record Array(List<Node> elements) implements Node {}

  record Call(String function, List<Node> arguments) implements Node {}

  record Operation(Operator operator, Node left, Node right) implements Node {}
}
