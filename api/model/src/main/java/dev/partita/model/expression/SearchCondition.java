package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import java.util.List;

/** A SearchConditionExpression without placeholders, not yet checked against an index. */
public sealed interface SearchCondition {

  /** Its terms, in the order of the text. */
  default List<Term> terms() {
    return switch (this) {
      case And(List<SearchCondition> parts) -> terms(parts);
      case Or(List<SearchCondition> parts) -> terms(parts);
      case Not(SearchCondition part) -> part.terms();
      case Term term -> List.of(term);
    };
  }

  private static List<Term> terms(List<SearchCondition> parts) {
    return parts.stream().flatMap(part -> part.terms().stream()).toList();
  }

  /** True if all parts are. */
  record And(List<SearchCondition> parts) implements SearchCondition {}

  /** True if any part is. */
  record Or(List<SearchCondition> parts) implements SearchCondition {}

  /** True if the part is false. */
  record Not(SearchCondition part) implements SearchCondition {}

  /** Compares a top-level attribute, which is the left operand, with values of the request. */
  record Term(String attribute, Operator operator, List<AttributeValue> values)
      implements SearchCondition {}

  /** The operator or function of a term. */
  enum Operator {
    EQUAL("="),
    NOT_EQUAL("<>"),
    LESS("<"),
    LESS_OR_EQUAL("<="),
    GREATER(">"),
    GREATER_OR_EQUAL(">="),
    BETWEEN("BETWEEN"),
    IN("IN"),
    EXISTS("attribute_exists"),
    NOT_EXISTS("attribute_not_exists");

    private final String text;

    Operator(String text) {
      this.text = text;
    }

    /** As it is written in an expression. */
    public String text() {
      return text;
    }

    /** Whether it depends on the order of values. */
    public boolean isRange() {
      return switch (this) {
        case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, BETWEEN -> true;
        case EQUAL, NOT_EQUAL, IN, EXISTS, NOT_EXISTS -> false;
      };
    }
  }
}
