package dev.partita.vector.lucene;

import java.util.OptionalDouble;

/**
 * How thoroughly graphs are searched.
 *
 * @param extraCandidates how many candidates beyond TopK a graph is asked for at least
 * @param target the recall up to which walks are widened; 0 to only measure it
 */
public record RecallPolicy(int extraCandidates, double target) {
  private static final int EXTRA_CANDIDATES_DEFAULT = 40;
  private static final double TARGET_DEFAULT = 0.97;

  /**
   * The policy for the settings. A number of candidates without a target is used as it is.
   *
   * @param extraCandidates 0 if none is set
   */
  public static RecallPolicy of(int extraCandidates, OptionalDouble target) {
    return extraCandidates == 0
        ? new RecallPolicy(EXTRA_CANDIDATES_DEFAULT, target.orElse(TARGET_DEFAULT))
        : new RecallPolicy(extraCandidates, target.orElse(0));
  }
}
