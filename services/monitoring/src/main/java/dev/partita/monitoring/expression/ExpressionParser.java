package dev.partita.monitoring.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an expression. */
final class ExpressionParser {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s*(?:(?<number>\\d+(?:\\.\\d*)?(?:[eE][+-]?\\d+)?|\\.\\d+)"
              + "|(?<name>[a-zA-Z][a-zA-Z0-9_]*)"
              + "|'(?<single>(?:[^'\\\\]|\\\\.)*+)'|\"(?<quoted>(?:[^\"\\\\]|\\\\.)*+)\""
              + "|(?<sign>==|!=|<=|>=|&&|\\|\\||[-+*/^<>(),\\[\\]]))");

  /** AWS's limit is not known; this one keeps the stack small. */
  private static final int DEPTH_MAX = 50;

  private final String text;
  private final Matcher matcher;

  /** The present token; empty at the end. */
  private String token = "";

  private int depth;

  private ExpressionParser(String text) {
    this.text = text;
    this.matcher = TOKEN.matcher(text);
  }

  /**
   * Reads an expression.
   *
   * @throws ExpressionException if it is none
   */
  static Node parse(String text) {
    ExpressionParser parser = new ExpressionParser(text);
    parser.advance();
    Node whole = parser.operation(0);
    if (!parser.token.isEmpty()) {
      throw ExpressionException.syntax();
    }
    return whole;
  }

  private void advance() {
    int end = token.isEmpty() ? 0 : matcher.end();
    if (text.substring(end).isBlank()) {
      token = "";
    } else if (matcher.region(end, text.length()).lookingAt()) {
      token = matcher.group().strip();
    } else {
      throw ExpressionException.syntax();
    }
  }

  private boolean takes(String expected) {
    if (!token.equals(expected)) {
      return false;
    }
    advance();
    return true;
  }

  private void expect(String expected) {
    if (!takes(expected)) {
      throw ExpressionException.syntax();
    }
  }

  private boolean isAt(Operator operator) {
    return token.equals(operator.text())
        || (operator == Operator.AND && token.equals("&&"))
        || (operator == Operator.OR && token.equals("||"));
  }

  /** Reads operators that bind at least as much as {@code level}. */
  private Node operation(int level) {
    if (level == Operator.LEVELS) {
      return negation();
    }
    Node left = operation(level + 1);
    for (boolean found = true; found; ) {
      found = false;
      for (Operator operator : Operator.values()) {
        if (operator.level() == level && isAt(operator)) {
          advance();
          left = new Node.Operation(operator, left, operation(level + 1));
          found = true;
          break;
        }
      }
    }
    return left;
  }

  private Node negation() {
    if (++depth > DEPTH_MAX) {
      throw ExpressionException.syntax();
    }
    Node read;
    if (takes("-")) {
      read = new Node.Operation(Operator.MINUS, new Node.Constant(0), negation());
    } else {
      Node base = single();
      read = takes("^") ? new Node.Operation(Operator.POWER, base, negation()) : base;
    }
    depth--;
    return read;
  }

  private Node single() {
    if (takes("(")) {
      Node inner = operation(0);
      expect(")");
      return inner;
    } else if (takes("[")) {
      return new Node.Array(list("]"));
    } else if (token.isEmpty() || matcher.group("sign") != null) {
      throw ExpressionException.syntax();
    }
    String number = matcher.group("number");
    String name = matcher.group("name");
    String single = matcher.group("single");
    String quoted = matcher.group("quoted");
    advance();
    if (number != null) {
      return new Node.Constant(Double.parseDouble(number));
    } else if (name == null) {
      return new Node.Word(single == null ? quoted : single.replace("\\'", "'"));
    } else if (Character.isUpperCase(name.charAt(0))) {
      return takes("(") ? new Node.Call(name, list(")")) : new Node.Word(name);
    }
    return new Node.Reference(name);
  }

  private List<Node> list(String end) {
    List<Node> elements = new ArrayList<>();
    if (!takes(end)) {
      do {
        elements.add(operation(0));
      } while (takes(","));
      expect(end);
    }
    return elements;
  }
}
