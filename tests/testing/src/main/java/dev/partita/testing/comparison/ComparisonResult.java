package dev.partita.testing.comparison;

import java.util.Optional;
import java.util.SortedMap;

/**
 * The result of a {@link RandomisedComparison}.
 *
 * @param seed of the run
 * @param operations how many were compared, including the failed one
 * @param undecided how many were skipped because AWS's response is unknown
 * @param outcomes how often each outcome occurred, by "Operation outcome"
 * @param disagreement the first difference, which ends the run
 */
public record ComparisonResult(
    long seed,
    int operations,
    int undecided,
    SortedMap<String, Integer> outcomes,
    Optional<Disagreement> disagreement) {

  /** The result as text. */
  public String report() {
    String numbers =
        "seed " + seed + ", operations compared " + operations + ", left out " + undecided;
    return disagreement
        .map(found -> numbers + ", DISAGREEMENT at the last one: " + found.describe())
        .orElse(numbers + ", no disagreement");
  }
}
