package dev.partita.replication.ratis.comparison;

import java.util.List;

/**
 * What a comparison of one group has found.
 *
 * @param equal the nodes whose replicas agree with all others, or with a majority
 * @param differing the nodes that differ from the majority; without one, all that were compared
 * @param bytes how much of each store was read
 * @param problems the differences, and what could not be compared, as lines for the operator
 */
public record ComparisonResult(
    Outcome outcome,
    List<String> equal,
    List<String> differing,
    long bytes,
    List<String> problems) {

  /** The result in one word. */
  public enum Outcome {
    /** Every replica was compared, and all are equal. */
    EQUAL,
    /** Not everything was compared, and nothing was replaced. */
    INCOMPLETE,
    /** A minority differs, and was told to set its files aside. */
    MINORITY_DIFFERS,
    /** The replicas differ, and no majority agrees. Nothing was replaced. */
    NO_MAJORITY
  }

  static ComparisonResult incomplete(List<String> problems) {
    return new ComparisonResult(Outcome.INCOMPLETE, List.of(), List.of(), 0, List.copyOf(problems));
  }
}
