package dev.partita.model.partiql;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Parses expressions according to operator precedence. In PartiQL a statement is an expression too.
 * An instance is used once.
 *
 * <p>Source: the PartiQL specification; the messages are those of PartiQL's open-source parser,
 * which AWS returns.
 */
final class ExpressionParser {
  /**
   * The maximum nesting of parentheses, calls, indices and so on. AWS only limits the number of
   * operators, which allows up to 150 levels.
   */
  private static final int DEPTH_MAX = 100;

  /** The maximum nesting of literals that are read. No valid value is nested this deeply. */
  private static final int LITERAL_DEPTH_MAX = 50;

  /** One more operator than AWS allows in an expression. */
  private static final int OPERATORS_MAX = 301;

  private static final int PRECEDENCE_OR = 10;
  private static final int PRECEDENCE_AND = 20;
  private static final int PRECEDENCE_NOT = 30;
  private static final int PRECEDENCE_EQUALITY = 40;
  private static final int PRECEDENCE_COMPARISON = 50;
  private static final int PRECEDENCE_SUM = 60;
  private static final int PRECEDENCE_PRODUCT = 70;

  /** The lowest precedence, for a whole expression. */
  private static final int PRECEDENCE_ANY = 0;

  private static final Map<String, Integer> PRECEDENCES =
      Map.ofEntries(
          Map.entry("or", PRECEDENCE_OR),
          Map.entry("and", PRECEDENCE_AND),
          Map.entry("=", PRECEDENCE_EQUALITY),
          Map.entry("<>", PRECEDENCE_EQUALITY),
          Map.entry("is", PRECEDENCE_EQUALITY),
          Map.entry("in", PRECEDENCE_EQUALITY),
          Map.entry("<", PRECEDENCE_COMPARISON),
          Map.entry("<=", PRECEDENCE_COMPARISON),
          Map.entry(">", PRECEDENCE_COMPARISON),
          Map.entry(">=", PRECEDENCE_COMPARISON),
          Map.entry("between", PRECEDENCE_COMPARISON),
          Map.entry("like", PRECEDENCE_COMPARISON),
          Map.entry("+", PRECEDENCE_SUM),
          Map.entry("-", PRECEDENCE_SUM),
          Map.entry("||", PRECEDENCE_SUM),
          Map.entry("/", PRECEDENCE_PRODUCT),
          Map.entry("%", PRECEDENCE_PRODUCT));

  private final SqlTokens tokens;
  private final StatementParser statements;
  private final TypeNames types;
  private int depth;
  private int literalDepth;

  ExpressionParser(SqlTokens tokens, StatementParser statements) {
    this.tokens = tokens;
    this.statements = statements;
    this.types = new TypeNames(tokens);
  }

  /** Parses a whole expression. */
  Expression expression() {
    return inner(PRECEDENCE_ANY);
  }

  private Expression expression(int precedence) {
    return operators(unary(), precedence);
  }

  /** Parses a nested expression and counts its level. */
  private Expression inner(int precedence) {
    depth++;
    if (depth > DEPTH_MAX) {
      throw StatementFaults.malformed("The statement is nested too deeply");
    }
    Expression whole = expression(precedence);
    depth--;
    return whole;
  }

  /** Parses the operators after {@code first} that bind more tightly than {@code precedence}. */
  private Expression operators(Expression first, int precedence) {
    Expression left = first;
    for (int count = 0; ; count++) {
      if (count > OPERATORS_MAX) {
        throw StatementFaults.tooManyOperators();
      }
      SqlToken operator = tokens.peek();
      boolean negated = operator.is("not") && isNegatable(tokens.peekSecond());
      SqlToken infix = negated ? tokens.peekSecond() : operator;
      if (precedenceOf(infix) <= precedence) {
        return left;
      }
      if (negated) {
        tokens.next();
      }
      tokens.next();
      Expression whole = infix(left, infix);
      left = negated ? new Expression.Operation(operator, "not", List.of(whole)) : whole;
    }
  }

  private static boolean isNegatable(SqlToken token) {
    return token.is("in") || token.is("between") || token.is("like");
  }

  private static int precedenceOf(SqlToken token) {
    return switch (token.kind()) {
      case STAR -> PRECEDENCE_PRODUCT;
      case OPERATOR -> PRECEDENCES.getOrDefault(token.text(), PRECEDENCE_ANY);
      case NAME, KEYWORD, TEXT, NUMBER, ION, BOOLEAN, NULL, MISSING, PARAMETER, PUNCTUATION, END ->
          PRECEDENCE_ANY;
    };
  }

  /** Parses the right side of {@code operator}, which was just read. */
  private Expression infix(Expression left, SqlToken operator) {
    return switch (operator.text()) {
      case "is" -> isType(left, operator);
      case "in" -> new Expression.Operation(operator, "in", List.of(left, candidates(operator)));
      case "between" -> between(left, operator);
      case "like" -> like(left, operator);
      case "and", "or" -> joined(left, operator);
      default ->
          new Expression.Operation(operator, operator.text(), List.of(left, right(operator)));
    };
  }

  private Expression right(SqlToken operator) {
    if (tokens.peek().kind() == SqlToken.Kind.END) {
      throw StatementFaults.malformed("Missing right-hand side expression of infix operator");
    }
    return expression(precedenceOf(operator));
  }

  /** Chains of AND or OR become one operation, so that the tree stays flat. */
  private Expression joined(Expression left, SqlToken operator) {
    List<Expression> operands = new ArrayList<>();
    operands.add(left);
    operands.add(right(operator));
    while (tokens.peek().is(operator.text())) {
      operands.add(right(tokens.next()));
    }
    return new Expression.Operation(operator, operator.text(), List.copyOf(operands));
  }

  private Expression like(Expression operand, SqlToken operator) {
    List<Expression> operands = new ArrayList<>(List.of(operand, right(operator)));
    if (tokens.passKeyword("escape")) {
      operands.add(following("ESCAPE"));
    }
    return new Expression.Operation(operator, "like", List.copyOf(operands));
  }

  /** Parses the expression after {@code keyword}. */
  private Expression following(String keyword) {
    if (tokens.peek().kind() == SqlToken.Kind.END) {
      throw StatementFaults.malformed("Expected expression after " + keyword);
    }
    return expression(PRECEDENCE_COMPARISON);
  }

  private Expression isType(Expression operand, SqlToken operator) {
    SqlToken not = tokens.peek();
    boolean negated = tokens.pass("not");
    Expression is = new Expression.IsType(operator, operand, types.next());
    return negated ? new Expression.Operation(not, "not", List.of(is)) : is;
  }

  private Expression candidates(SqlToken operator) {
    SqlToken open = tokens.peek();
    if (open.is("(") && !tokens.peekSecond().isKeyword("select")) {
      tokens.next();
      List<Expression> elements = commaList();
      tokens.expect(")", "RIGHT_PAREN");
      return new Expression.ListOf(open, elements);
    }
    return right(operator);
  }

  private Expression between(Expression operand, SqlToken operator) {
    Expression low = right(operator);
    if (!tokens.pass("and")) {
      throw StatementFaults.malformed("Expected AND keyword");
    }
    return new Expression.Operation(operator, "between", List.of(operand, low, following("AND")));
  }

  private Expression unary() {
    if (tokens.peek().is("not")) {
      return negation();
    }
    int minuses = 0;
    SqlToken sign = null;
    while (tokens.peek().is("+") || tokens.peek().is("-")) {
      sign = tokens.next();
      minuses += sign.is("-") ? 1 : 0;
    }
    if (sign == null) {
      return path(tokens.peek().is("(") ? group() : term());
    }
    Expression operand = tokens.peek().is("not") ? negation() : path(term());
    if (operand instanceof Expression.NegativeZero) {
      return operand;
    }
    if (operand instanceof Expression.Numeral(SqlToken token, BigDecimal value)) {
      return minuses > 0 && value.signum() == 0 && !token.isInteger()
          ? new Expression.NegativeZero(token)
          : new Expression.Numeral(token, minuses % 2 == 0 ? value : value.negate());
    }
    return new Expression.Operation(sign, sign.text(), List.of(operand));
  }

  private Expression negation() {
    SqlToken not = tokens.peek();
    int negations = 0;
    while (tokens.pass("not")) {
      negations++;
    }
    Expression whole = inner(PRECEDENCE_NOT);
    // More of them would not change the result.
    for (int count = Math.min(negations, OPERATORS_MAX); count > 0; count--) {
      whole = new Expression.Operation(not, "not", List.of(whole));
    }
    return whole;
  }

  private Expression path(Expression root) {
    List<Expression.Step> steps = new ArrayList<>();
    while (true) {
      if (tokens.pass(".")) {
        steps.add(field());
      } else if (tokens.pass("[")) {
        steps.add(subscript());
      } else {
        return steps.isEmpty() ? root : new Expression.Path(root.token(), root, List.copyOf(steps));
      }
    }
  }

  /** Parses a path of names and literal indices: the target or source of a statement. */
  Expression simplePath() {
    SqlToken token = tokens.peek();
    if (token.kind() != SqlToken.Kind.NAME) {
      throw StatementFaults.malformed("Expected identifier for simple path");
    }
    tokens.next();
    Expression path = path(new Expression.Name(token, token.text()));
    if (path instanceof Expression.Path steps) {
      for (Expression.Step step : steps.steps()) {
        checkSimple(step);
      }
    }
    return path;
  }

  private static void checkSimple(Expression.Step step) {
    switch (step) {
      case Expression.Step.Field _ -> {}
      case Expression.Step.Everything _ ->
          throw StatementFaults.malformed("Invalid path dot component for simple path");
      case Expression.Step.Subscript(SqlToken _, Expression index) -> {
        if (!(index instanceof Expression.Numeral || index instanceof Expression.Text)) {
          throw StatementFaults.malformed("Invalid path component for simple path");
        }
      }
    }
  }

  private Expression.Step field() {
    SqlToken name = tokens.next();
    return switch (name.kind()) {
      case NAME -> new Expression.Step.Field(name, name.text());
      case STAR -> new Expression.Step.Everything(name);
      case KEYWORD,
          OPERATOR,
          TEXT,
          NUMBER,
          ION,
          BOOLEAN,
          NULL,
          MISSING,
          PARAMETER,
          PUNCTUATION,
          END ->
          throw StatementFaults.malformed("Invalid path dot component");
    };
  }

  private Expression.Step subscript() {
    SqlToken first = tokens.peek();
    Expression.Step step;
    if (first.kind() == SqlToken.Kind.STAR) {
      tokens.next();
      step = new Expression.Step.Everything(first);
    } else {
      Expression index = expression();
      step = new Expression.Step.Subscript(index.token(), index);
    }
    tokens.expect("]", "RIGHT_BRACKET");
    return step;
  }

  private Expression term() {
    SqlToken token = tokens.peek();
    return switch (token.kind()) {
      case TEXT -> new Expression.Text(tokens.next(), token.text());
      case NUMBER ->
          new Expression.Numeral(
              tokens.next(), token.number() == null ? BigDecimal.ZERO : token.number());
      case ION -> new Expression.Ion(tokens.next(), token.text());
      case BOOLEAN -> new Expression.Truth(tokens.next(), token.text().equals("true"));
      case NULL -> new Expression.Null(tokens.next());
      case MISSING -> new Expression.Missing(tokens.next());
      case PARAMETER -> new Expression.Parameter(token, tokens.nextParameter());
      case NAME ->
          tokens.peekSecond().is("(") ? call() : new Expression.Name(tokens.next(), token.text());
      case KEYWORD -> keyword(token);
      case OPERATOR -> throw StatementFaults.malformed("Unexpected operator");
      case PUNCTUATION -> collection(token);
      case STAR, END -> throw StatementFaults.malformed("Unexpected term");
    };
  }

  private Expression keyword(SqlToken token) {
    return switch (token.text()) {
      case "select" -> statements.select();
      case "from" -> statements.fromFirst();
      case "insert" -> statements.insert();
      case "update" -> statements.update();
      case "delete" -> statements.delete();
      default -> {
        if (SqlKeywords.isFunction(token.text()) && tokens.peekSecond().is("(")) {
          yield call();
        }
        throw StatementFaults.malformed(SqlKeywords.faultInTerm(token.text()));
      }
    };
  }

  private Expression call() {
    SqlToken name = tokens.next();
    String function = name.text().toLowerCase(Locale.ROOT);
    SqlToken open = tokens.next();
    // AWS reports another position for this function.
    SqlToken place = function.equals("coalesce") ? open : name;
    if (tokens.pass(")")) {
      return new Expression.Call(place, function, List.of());
    }
    if (tokens.peek().kind() == SqlToken.Kind.STAR) {
      if (!function.equals("count")) {
        throw StatementFaults.malformed(function + "(*) is not allowed");
      }
      tokens.next();
      tokens.expect(")", "RIGHT_PAREN");
      return new Expression.Call(name, function, List.of());
    }
    List<Expression> operands = commaList();
    tokens.expect(")", "RIGHT_PAREN");
    return new Expression.Call(place, function, operands);
  }

  private Expression collection(SqlToken open) {
    return switch (open.text()) {
      case "(" -> group();
      case "@" -> reference();
      case "[", "<<", "{" -> {
        if (literalDepth == LITERAL_DEPTH_MAX) {
          yield unread();
        }
        literalDepth++;
        Expression literal = literal(tokens.next());
        literalDepth--;
        yield literal;
      }
      default -> throw StatementFaults.malformed("Unexpected term");
    };
  }

  /**
   * Parses parentheses. Directly nested parentheses use no stack, because a statement may have
   * thousands of them.
   */
  private Expression group() {
    Deque<SqlToken> open = new ArrayDeque<>();
    while (tokens.peek().is("(")) {
      open.push(tokens.next());
    }
    Expression first = expression();
    while (true) {
      List<Expression> elements = commaList(first);
      tokens.expect(")", "RIGHT_PAREN");
      SqlToken token = open.pop();
      Expression group = elements.size() == 1 ? first : new Expression.ListOf(token, elements);
      if (open.isEmpty()) {
        return group;
      }
      first = operators(path(group), PRECEDENCE_ANY);
    }
  }

  /** Parses {@code @name}, which means the same as the name. */
  private Expression reference() {
    tokens.next();
    SqlToken name = tokens.next();
    if (name.kind() != SqlToken.Kind.NAME) {
      throw StatementFaults.malformed("Identifier must follow @-operator");
    }
    return new Expression.Name(name, name.text());
  }

  private Expression literal(SqlToken open) {
    return switch (open.text()) {
      case "[" -> {
        List<Expression> elements = tokens.peek().is("]") ? List.of() : commaList();
        tokens.expect("]", "RIGHT_BRACKET");
        yield new Expression.ListOf(open, elements);
      }
      case "<<" -> {
        List<Expression> elements = tokens.peek().is(">>") ? List.of() : commaList();
        tokens.expect(">>", "RIGHT_DOUBLE_ANGLE_BRACKET");
        yield new Expression.Bag(open, elements);
      }
      default -> tuple(open);
    };
  }

  /** Skips a literal that is nested so deeply that the statement is refused anyway. */
  private Expression unread() {
    SqlToken open = tokens.peek();
    int levels = 0;
    do {
      SqlToken token = tokens.next();
      if (token.kind() == SqlToken.Kind.END) {
        throw StatementFaults.malformed("Unexpected term");
      }
      if (token.is("[") || token.is("<<") || token.is("{")) {
        levels++;
      } else if (token.is("]") || token.is(">>") || token.is("}")) {
        levels--;
      }
    } while (levels > 0);
    return new Expression.Null(open);
  }

  private Expression tuple(SqlToken open) {
    List<Expression.Entry> entries = new ArrayList<>();
    if (tokens.pass("}")) {
      return new Expression.Tuple(open, entries);
    }
    do {
      Expression name = expression();
      tokens.expect(":", "COLON");
      entries.add(new Expression.Entry(name, expression()));
    } while (tokens.pass(","));
    tokens.expect("}", "RIGHT_CURLY");
    return new Expression.Tuple(open, List.copyOf(entries));
  }

  private List<Expression> commaList() {
    return commaList(expression());
  }

  private List<Expression> commaList(Expression first) {
    List<Expression> elements = new ArrayList<>();
    elements.add(first);
    while (tokens.pass(",")) {
      elements.add(expression());
    }
    return List.copyOf(elements);
  }
}
