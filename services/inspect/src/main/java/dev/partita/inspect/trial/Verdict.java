package dev.partita.inspect.trial;

import dev.partita.inspect.remedy.Rewrite;
import java.util.List;

/** The result of a trial. It contains counts, and nothing of the items. */
public sealed interface Verdict {
  /** The remedy returns other items, or the database rejects it. */
  record Failed(String reason) implements Verdict {}

  /** Nothing speaks for or against it. */
  record Untried(String reason, boolean isOutOfTime) implements Verdict {
    /** For a reason that more time would not remove. */
    public Untried(String reason) {
      this(reason, /* isOutOfTime= */ false);
    }
  }

  /**
   * Both forms of each read returned the same.
   *
   * @param isSampled whether the copy, or the check of the items and writes, was incomplete
   * @param addedWriteUnits for each item that is stored; negative for a smaller index
   * @param rowWriteUnits of an item that a new index holds
   * @param addedBytes of storage, for all items of the table
   */
  record Passed(
      List<Run> runs,
      int copiedItems,
      boolean isSampled,
      double addedWriteUnits,
      double rowWriteUnits,
      long addedBytes)
      implements Verdict {
    /** The mean read units of the recorded reads. */
    public double unitsBefore() {
      return runs.stream().mapToDouble(Run::unitsBefore).average().orElseThrow();
    }

    /** The mean read units of their rewrites. */
    public double unitsAfter() {
      return runs.stream().mapToDouble(Run::unitsAfter).average().orElseThrow();
    }
  }

  /** One read in both forms, with the units of all their pages. */
  record Run(Rewrite rewrite, double unitsBefore, double unitsAfter) {}
}
