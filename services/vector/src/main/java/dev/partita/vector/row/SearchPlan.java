package dev.partita.vector.row;

import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.index.VectorSchema.SearchAttribute;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.api.ApiException;
import dev.partita.model.expression.SearchCondition;
import dev.partita.model.expression.SearchCondition.Operator;
import dev.partita.model.expression.SearchCondition.Term;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A search condition, divided into its HASH value and its filter.
 *
 * <p>Source of the errors and their order: AWS, "Vector search", filter expressions.
 *
 * @param scope the value of the HASH attribute; null if the index has none
 */
public record SearchPlan(@Nullable AttributeValue scope, RowFilter filter) {
  private static final String PARAMETER = "SearchConditionExpression";

  /** Checks {@code condition} against an index; throws {@link ApiException} if it does not fit. */
  public static SearchPlan of(@Nullable SearchCondition condition, VectorSchema schema) {
    SearchAttribute hash = schema.hash();
    if (condition == null) {
      if (hash != null) {
        throw invalid("must be provided when SearchSchema has a HASH key");
      }
      return new SearchPlan(null, RowFilter.ALL);
    }
    List<SearchCondition> parts = conjuncts(condition);
    Term scope = hash == null ? null : hashTerm(condition, parts, hash.name());
    condition.terms().forEach(term -> check(term, attribute(term, schema)));
    return new SearchPlan(
        scope == null ? null : scope.values().getFirst(),
        new RowFilter.And(
            filters(parts.stream().filter(part -> !part.equals(scope)).toList(), schema)));
  }

  private static List<SearchCondition> conjuncts(SearchCondition condition) {
    return condition instanceof SearchCondition.And(List<SearchCondition> parts)
        ? parts.stream().flatMap(part -> conjuncts(part).stream()).toList()
        : List.of(condition);
  }

  private static Term hashTerm(
      SearchCondition condition, List<SearchCondition> conjuncts, String hash) {
    List<Term> terms =
        condition.terms().stream().filter(term -> term.attribute().equals(hash)).toList();
    if (terms.isEmpty()) {
      throw invalid("must have all HASH attributes in configured SearchSchema");
    }
    long equalities =
        conjuncts.stream()
            .filter(part ->
                part instanceof Term term
                    && terms.contains(term)
                    && term.operator() == Operator.EQUAL)
            .count();
    if (equalities < terms.size()) {
      throw invalid(
          "must use = on the HASH attribute, not inside OR or NOT; HASH attribute: " + hash);
    }
    if (terms.size() > 1) {
      throw invalid(
          "must contain only one condition on the HASH attribute; to search more than one HASH"
              + " value, make one SearchVectors call for each value");
    }
    return terms.getFirst();
  }

  private static SearchAttribute attribute(Term term, VectorSchema schema) {
    for (SearchAttribute attribute : schema.searchAttributes()) {
      if (attribute.name().equals(term.attribute())) {
        return attribute;
      }
    }
    throw invalid(
        "must not contain any attributes that is not in SearchSchema. Invalid attribute: "
            + term.attribute());
  }

  private static void check(Term term, SearchAttribute attribute) {
    if (term.operator().isRange() && attribute.type() != AttributeType.N) {
      throw invalid(
          "allows this operator only on Number (N) attributes; operator: %s, attribute: %s,"
                  .formatted(term.operator().text(), attribute.name())
              + " attribute type: "
              + attribute.type());
    }
    for (AttributeValue value : term.values()) {
      if (value.type() != attribute.type()) {
        throw ApiException.validation(
            "Type of '%s' attribute in %s (%s) does not match type in search schema (%s)"
                .formatted(attribute.name(), PARAMETER, value.type(), attribute.type()));
      }
    }
  }

  private static ApiException invalid(String rule) {
    return ApiException.validation(PARAMETER + " " + rule);
  }

  private static List<RowFilter> filters(List<SearchCondition> parts, VectorSchema schema) {
    return parts.stream().map(part -> filter(part, schema)).toList();
  }

  private static RowFilter filter(SearchCondition condition, VectorSchema schema) {
    return switch (condition) {
      case SearchCondition.And(var parts) -> new RowFilter.And(filters(parts, schema));
      case SearchCondition.Or(var parts) -> new RowFilter.Or(filters(parts, schema));
      case SearchCondition.Not(var part) -> new RowFilter.Not(filter(part, schema));
      case Term term -> filter(term, attribute(term, schema));
    };
  }

  private static RowFilter filter(Term term, SearchAttribute attribute) {
    double infinity = Double.POSITIVE_INFINITY;
    return switch (term.operator()) {
      case EQUAL, IN -> oneOf(term, attribute);
      case NOT_EQUAL -> new RowFilter.Not(oneOf(term, attribute));
      case EXISTS -> new RowFilter.Exists(attribute);
      case NOT_EXISTS -> new RowFilter.Not(new RowFilter.Exists(attribute));
      case LESS -> new RowFilter.Range(attribute, -infinity, Math.nextDown(number(term, 0)));
      case LESS_OR_EQUAL -> new RowFilter.Range(attribute, -infinity, number(term, 0));
      case GREATER -> new RowFilter.Range(attribute, Math.nextUp(number(term, 0)), infinity);
      case GREATER_OR_EQUAL -> new RowFilter.Range(attribute, number(term, 0), infinity);
      case BETWEEN -> new RowFilter.Range(attribute, number(term, 0), number(term, 1));
    };
  }

  private static RowFilter oneOf(Term term, SearchAttribute attribute) {
    return attribute.type() == AttributeType.N
        ? new RowFilter.OneOfNumbers(
            attribute, term.values().stream().map(RowFilter::toDouble).collect(Collectors.toSet()))
        : new RowFilter.OneOf(attribute, Set.copyOf(term.values()));
  }

  private static double number(Term term, int position) {
    return RowFilter.toDouble(term.values().get(position));
  }
}
