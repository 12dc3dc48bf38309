package dev.partita.model.expression;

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
    for (FilterTerm term : FilterTerm.of(filter)) {
      if (term.kind() == FilterTerm.Kind.EQUAL) {
        equal.add(term.attribute());
      } else if (term.isRange()) {
        ranges.add(term.attribute());
      }
    }
    ranges.removeAll(equal);
    return new KeyCandidates(List.copyOf(equal), List.copyOf(ranges));
  }
}
