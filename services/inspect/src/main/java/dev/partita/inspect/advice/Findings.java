package dev.partita.inspect.advice;

import dev.partita.inspect.advice.AdviceReport.Undecided;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The advice so far, and what could not be judged. */
final class Findings {
  final List<Finding> advice = new ArrayList<>();
  final List<Undecided> undecided = new ArrayList<>();

  /** Those of {@link #undecided} that more time would have decided. */
  final List<Undecided> outOfTime = new ArrayList<>();

  private final double rate;

  Findings(double rate) {
    this.rate = rate;
  }

  Finding advise(Rule rule, String subject, String evidence, String change) {
    advice.add(new Finding(rule, subject, evidence, change, rate));
    return advice.getLast();
  }

  /** Returns whether {@code seen} is enough to judge; if not, says so in the report. */
  boolean suffices(Rule rule, String subject, long seen, long needed, String what) {
    if (seen < needed) {
      cannotJudge(rule, subject, text("%,d of %,d %s", seen, needed, what));
    }
    return seen >= needed;
  }

  void cannotJudge(Rule rule, String subject, String reason) {
    undecided.add(new Undecided(rule.label(), subject, reason));
  }

  void ranOutOfTime(Rule rule, String subject) {
    cannotJudge(rule, subject, "the time for trials was used up");
    outOfTime.add(undecided.getLast());
  }

  static String counted(long count, String noun) {
    return text("%,d %s%s", count, noun, count == 1 ? "" : "s");
  }

  static double rounded(double value) {
    return (double) Math.round(value * 100) / 100;
  }

  /** Formats numbers in the same way in every locale. */
  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  static String text(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}
