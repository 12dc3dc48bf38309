package dev.partita.model.partiql;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node of PartiQL's syntax tree. Names and strings are as written, operators and functions in
 * lower case.
 */
sealed interface Expression {

  /** The token whose position is reported for this node. */
  SqlToken token();

  /** A string in single quotes. */
  record Text(SqlToken token, String value) implements Expression {}

  /** A number with its signs. */
  record Numeral(SqlToken token, BigDecimal value) implements Expression {}

  /** A negative zero with a fraction or an exponent. DynamoDB does not accept it. */
  record NegativeZero(SqlToken token) implements Expression {}

  /** Ion data in backquotes. */
  record Ion(SqlToken token, String text) implements Expression {}

  /** {@code true} or {@code false}. */
  record Truth(SqlToken token, boolean value) implements Expression {}

  /** {@code null}. */
  record Null(SqlToken token) implements Expression {}

  /** {@code missing}. */
  record Missing(SqlToken token) implements Expression {}

  /** {@code ?}; the position is counted from 0. */
  record Parameter(SqlToken token, int position) implements Expression {}

  /** A single name. */
  record Name(SqlToken token, String name) implements Expression {}

  /** A path: {@code root} and one or more steps. */
  record Path(SqlToken token, Expression root, List<Step> steps) implements Expression {}

  /** A step of a path. */
  sealed interface Step {

    /** The token whose position is reported for this step. */
    SqlToken token();

    /** {@code .name}. */
    record Field(SqlToken token, String name) implements Step {}

    /** {@code [index]}. */
    record Subscript(SqlToken token, Expression index) implements Step {}

    /** {@code .*} or {@code [*]}. */
    record Everything(SqlToken token) implements Step {}
  }

  /** A function call. An aggregate may have {@code *} as its only operand. */
  record Call(SqlToken token, String function, List<Expression> operands) implements Expression {}

  /**
   * A sign, comparison, arithmetic operation, NOT, BETWEEN, IN or LIKE; or AND or OR of two or more
   * operands.
   */
  record Operation(SqlToken token, String operator, List<Expression> operands)
      implements Expression {}

  /** {@code operand IS type}. */
  record IsType(SqlToken token, Expression operand, String type) implements Expression {}

  /** {@code [...]}, or several values in parentheses. */
  record ListOf(SqlToken token, List<Expression> elements) implements Expression {}

  /** {@code <<...>>}. */
  record Bag(SqlToken token, List<Expression> elements) implements Expression {}

  /** <code>{...}</code>. */
  record Tuple(SqlToken token, List<Entry> entries) implements Expression {}

  /** One entry of a tuple. */
  record Entry(Expression name, Expression value) {}

  /**
   * SELECT.
   *
   * @param columns null for {@code *}
   * @param unsupported the first clause that DynamoDB does not support, or null
   */
  record Select(
      SqlToken token,
      @Nullable List<Column> columns,
      List<Source> sources,
      @Nullable Expression where,
      List<Order> order,
      @Nullable Unsupported unsupported)
      implements Expression {}

  /** One column of a SELECT. */
  record Column(Expression value, boolean aliased) {}

  /** A table or index that is read or written. */
  record Source(Expression value, boolean aliased) {}

  /** One key of ORDER BY. */
  record Order(Expression key, boolean descending) {}

  /** A clause that DynamoDB does not support, and the position of its content. */
  record Unsupported(String clause, SqlToken token) {}

  /** {@code INSERT INTO target VALUE value}; if {@code bare}, without VALUE. */
  record Insert(SqlToken token, Expression target, Expression value, boolean bare)
      implements Expression {}

  /** {@code UPDATE source actions WHERE ...}; FROM and WHERE may also come first. */
  record Update(
      SqlToken token,
      List<Source> sources,
      List<Action> actions,
      @Nullable Expression where,
      @Nullable Returning returning)
      implements Expression {}

  /** {@code DELETE FROM source WHERE ...}. */
  record Delete(
      SqlToken token, Source source, @Nullable Expression where, @Nullable Returning returning)
      implements Expression {}

  /** One change in an UPDATE. */
  sealed interface Action {

    /** {@code SET target = value}. */
    record Assign(Expression target, Expression value) implements Action {}

    /** {@code REMOVE target}. */
    record Remove(Expression target) implements Action {}

    /** A nested INSERT, which DynamoDB does not support. */
    record Insertion(Insert insert) implements Action {}
  }
}
