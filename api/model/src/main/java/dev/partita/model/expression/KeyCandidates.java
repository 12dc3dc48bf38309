package dev.partita.model.expression;

import dev.partita.model.AttributeType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The attributes of a filter that a key could select instead: those that it compares with a string,
 * number or binary value in a part that must hold.
 *
 * @param equal could be a partition key
 * @param ranges could be a sort key
 */
public record KeyCandidates(List<String> equal, List<String> ranges) {
  /** The candidates of {@code filter}, in its order. */
  public static KeyCandidates of(Condition filter) {
    Set<String> equal = new LinkedHashSet<>();
    Set<String> ranges = new LinkedHashSet<>();
    collect(filter, equal, ranges);
    ranges.removeAll(equal);
    return new KeyCandidates(List.copyOf(equal), List.copyOf(ranges));
  }

  private static void collect(Condition condition, Set<String> equal, Set<String> ranges) {
    switch (condition) {
      case Conditions.LegacyFilter(Condition inner) -> collect(inner, equal, ranges);
      case Conditions.AllOf(List<Condition> parts) ->
          parts.forEach(part -> collect(part, equal, ranges));
      case Conditions.Compare(Comparator comparator, Operand left, Operand right)
          when comparator != Comparator.NOT_EQUAL -> {
        add(left, right, comparator.isOrder() ? ranges : equal);
        add(right, left, comparator.isOrder() ? ranges : equal);
      }
      case Conditions.In(Operand operand, List<Operand> values) ->
          values.forEach(value -> add(operand, value, equal));
      case Conditions.Between(Operand operand, Operand low, Operand _) -> add(operand, low, ranges);
      case Conditions.BeginsWith(Operand operand, Operand prefix) -> add(operand, prefix, ranges);
      default -> {}
    }
  }

  private static void add(Operand attribute, Operand value, Set<String> names) {
    AttributeType type = value instanceof Operand.Literal ? value.knownType() : null;
    if (attribute instanceof Operand.OfPath(Path path)
        && path.rest().isEmpty()
        && (type == AttributeType.S || type == AttributeType.N || type == AttributeType.B)) {
      names.add(path.top());
    }
  }
}
