package dev.partita.model.expression;

import dev.partita.model.expression.OperandSyntax.FunctionSyntax;
import dev.partita.model.expression.OperandSyntax.PathSyntax;
import dev.partita.model.expression.OperandSyntax.ValueSyntax;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Parses conditions, filters and key conditions, which share one grammar. Parentheses may contain a
 * condition or an operand, and only the text after them shows which, so both are parsed as a {@link
 * Part}. An instance is used once.
 */
final class ConditionParser {
  private static final int CANDIDATES_MAX = 100;

  /**
   * The maximum nesting of parentheses and calls in an operand. Deeper nesting is invalid anyway:
   * parentheses would be redundant, and the only function allowed as an operand takes no function.
   */
  private static final int OPERAND_DEPTH_MAX = 32;

  private final Tokens tokens;
  private final Faults faults = new Faults();
  private final PathParser paths;
  private final OperatorCount count;
  private int operandDepth;

  /** A condition or an operand. It is grouped if it stands directly in parentheses. */
  private sealed interface Part {
    boolean grouped();

    record Whole(ConditionSyntax condition, boolean grouped) implements Part {}

    record Side(OperandSyntax operand, boolean grouped) implements Part {}
  }

  private ConditionParser(ExpressionKind kind, String text) {
    this.tokens = new Tokens(kind, text);
    this.paths = new PathParser(tokens, faults);
    this.count = new OperatorCount(kind);
  }

  static ConditionSyntax parse(ExpressionKind kind, String text) {
    ConditionParser parser = new ConditionParser(kind, text);
    ConditionSyntax condition = parser.condition(parser.whole());
    parser.tokens.expectEnd();
    parser.faults.throwAny(kind);
    return condition;
  }

  /** The content of one level of parentheses so far. */
  private static final class Level {
    /** Complete conditions, combined by OR. */
    private final List<ConditionSyntax> alternatives = new ArrayList<>(2);

    /** Conditions combined by AND, which form the next alternative. */
    private List<ConditionSyntax> conjuncts = new ArrayList<>(2);

    /** The number of NOTs before the next part. */
    private int negations;

    void and(ConditionSyntax part) {
      conjuncts.add(part);
    }

    void or(ConditionSyntax part) {
      conjuncts.add(part);
      alternatives.add(
          conjuncts.size() == 1 ? part : new ConditionSyntax.And(List.copyOf(conjuncts)));
      conjuncts = new ArrayList<>(2);
    }

    boolean isEmpty() {
      return alternatives.isEmpty() && conjuncts.isEmpty();
    }

    ConditionSyntax close(ConditionSyntax last) {
      or(last);
      return alternatives.size() == 1
          ? alternatives.getFirst()
          : new ConditionSyntax.Or(List.copyOf(alternatives));
    }
  }

  /**
   * Levels of parentheses are kept in a list, not on the stack, so that no text can overflow it.
   */
  private Part whole() {
    Deque<Level> outer = new ArrayDeque<>();
    Level level = new Level();
    while (true) {
      while (tokens.passWord("NOT")) {
        count.operator();
        level.negations++;
      }
      if (tokens.pass("(")) {
        outer.push(level);
        level = new Level();
        continue;
      }
      Part part = negated(level, comparison(new Part.Side(operand(), false)));
      while (!continues(level, part)) {
        Part inner = level.isEmpty() ? part : new Part.Whole(level.close(condition(part)), false);
        if (outer.isEmpty()) {
          return inner;
        }
        tokens.expect(")");
        level = outer.pop();
        part = negated(level, grouped(inner));
      }
    }
  }

  /** Adds the part to the level if AND or OR follows. */
  private boolean continues(Level level, Part part) {
    if (tokens.peek().isWord("AND")) {
      level.and(condition(part));
    } else if (tokens.peek().isWord("OR")) {
      level.or(condition(part));
    } else {
      return false;
    }
    tokens.next();
    count.operator();
    return true;
  }

  private Part negated(Level level, Part part) {
    if (level.negations == 0) {
      return part;
    }
    ConditionSyntax once = new ConditionSyntax.Not(condition(part));
    // Two NOTs are equivalent to any even number of them.
    boolean odd = level.negations % 2 == 1;
    level.negations = 0;
    return new Part.Whole(odd ? once : new ConditionSyntax.Not(once), false);
  }

  /** The part as a condition. If it is an operand, reports a syntax error at the next token. */
  private ConditionSyntax condition(Part part) {
    return switch (part) {
      case Part.Whole whole -> whole.condition();
      case Part.Side(FunctionSyntax function, boolean _) -> {
        if (function.name().equals("size")) {
          faults.misusedFunction(function.name());
        }
        yield new ConditionSyntax.Call(function);
      }
      case Part.Side _ -> throw tokens.syntaxError();
    };
  }

  /** A part in parentheses, or the comparison whose left side it is. */
  private Part grouped(Part inner) {
    if (inner.grouped()) {
      faults.redundantParentheses();
    }
    return switch (inner) {
      case Part.Whole(ConditionSyntax condition, boolean _) -> new Part.Whole(condition, true);
      case Part.Side(PathSyntax path, boolean _) -> comparison(continuedPath(path));
      case Part.Side(OperandSyntax operand, boolean _) -> comparison(new Part.Side(operand, true));
    };
  }

  private Part.Side continuedPath(PathSyntax path) {
    PathSyntax whole = paths.continued(path);
    return new Part.Side(whole, whole.elements().size() == path.elements().size());
  }

  private Part comparison(Part.Side side) {
    OperandSyntax left = side.operand();
    Comparator comparator = Comparator.ofSymbol(tokens.peek().text());
    if (comparator != null) {
      tokens.next();
      count.operator();
      OperandSyntax right = groupedOperand();
      checkOperands(List.of(left, right));
      return new Part.Whole(new ConditionSyntax.Comparison(comparator, left, right), false);
    }
    if (tokens.passWord("BETWEEN")) {
      count.operator();
      OperandSyntax low = groupedOperand();
      if (!tokens.passWord("AND")) {
        throw tokens.syntaxError();
      }
      OperandSyntax high = groupedOperand();
      checkOperands(List.of(left, low, high));
      return new Part.Whole(new ConditionSyntax.Between(left, low, high), false);
    }
    if (tokens.passWord("IN")) {
      count.operator();
      List<OperandSyntax> candidates = operands();
      checkOperands(List.of(left));
      checkOperands(candidates);
      if (candidates.size() > CANDIDATES_MAX) {
        throw tokens
            .kind()
            .invalid(
                "The IN operator is provided with too many operands; number of operands: "
                    + candidates.size());
      }
      return new Part.Whole(new ConditionSyntax.In(left, candidates), false);
    }
    return side;
  }

  /** Only size may be an operand; the other functions are conditions. */
  private void checkOperands(List<OperandSyntax> operands) {
    for (OperandSyntax operand : operands) {
      if (operand instanceof FunctionSyntax function && !function.name().equals("size")) {
        faults.misusedFunction(function.name());
      }
    }
  }

  /** Reads one or more operands in parentheses. */
  private List<OperandSyntax> operands() {
    tokens.expect("(");
    List<OperandSyntax> operands = new ArrayList<>();
    do {
      operands.add(groupedOperand());
    } while (tokens.pass(","));
    tokens.expect(")");
    return List.copyOf(operands);
  }

  private OperandSyntax groupedOperand() {
    return side().operand();
  }

  private Part.Side side() {
    if (!tokens.pass("(")) {
      return new Part.Side(operand(), false);
    }
    operandDepth++;
    if (operandDepth > OPERAND_DEPTH_MAX) {
      throw tokens.kind().invalid("The expression has redundant parentheses;");
    }
    Part.Side inner = side();
    operandDepth--;
    tokens.expect(")");
    if (inner.grouped()) {
      faults.redundantParentheses();
    }
    return inner.operand() instanceof PathSyntax path
        ? continuedPath(path)
        : new Part.Side(inner.operand(), true);
  }

  private OperandSyntax operand() {
    Token token = tokens.peek();
    if (token.kind() == Token.Kind.VALUE_PLACEHOLDER) {
      tokens.next();
      return new ValueSyntax(token.text());
    }
    if (token.kind() == Token.Kind.WORD && tokens.peekSecond().is("(") && !isOperator(token)) {
      return function();
    }
    return paths.path();
  }

  private static boolean isOperator(Token token) {
    return token.isWord("AND")
        || token.isWord("OR")
        || token.isWord("NOT")
        || token.isWord("BETWEEN")
        || token.isWord("IN");
  }

  private FunctionSyntax function() {
    String name = tokens.next().text();
    operandDepth++;
    if (operandDepth > OPERAND_DEPTH_MAX) {
      throw tokens
          .kind()
          .invalid(
              "Incorrect operand type for operator or function; operator or function: "
                  + name
                  + ", operand type: N");
    }
    List<OperandSyntax> operands = operands();
    operandDepth--;
    checkOperands(operands);
    if (FunctionNames.OF_UPDATES.contains(name)) {
      faults.foreignFunction("a condition expression", name);
    } else if (!FunctionNames.OF_CONDITIONS.contains(name)) {
      faults.unknownFunction(name);
    }
    return new FunctionSyntax(name, operands);
  }
}
