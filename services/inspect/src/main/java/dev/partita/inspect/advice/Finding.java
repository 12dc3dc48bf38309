package dev.partita.inspect.advice;

import dev.partita.inspect.advice.AdviceReport.Advice;
import dev.partita.inspect.advice.AdviceReport.Details;
import org.jspecify.annotations.Nullable;

/** One piece of advice. It is a suggestion until a trial says otherwise. */
final class Finding {
  final String subject;
  String status = "suggestion";
  @Nullable String trial;
  @Nullable Details remedy;

  /** Orders the findings: the saving, or else the cost that is at stake. */
  double weight;

  /** Whether its trial was not run for lack of time. */
  boolean isOutOfTime;

  @Nullable Double breakEven;

  private final Rule rule;
  private final String evidence;
  private final double rate;
  private String change;
  private @Nullable String alternative;
  private @Nullable Double saving;

  Finding(Rule rule, String subject, String evidence, String change, double rate) {
    this.rate = rate;
    this.rule = rule;
    this.subject = subject;
    this.evidence = evidence;
    this.change = change;
  }

  void addToChange(String sentence) {
    change += " " + sentence;
  }

  /** The finding stays, because its cost grows with the table, but its change is not advised. */
  void adviseAgainst(String reason) {
    alternative = change;
    change = "Leave it as it is. " + reason;
  }

  Advice describe() {
    return new Advice(
        rule.label(),
        subject,
        evidence,
        change,
        alternative,
        status,
        trial,
        saving,
        breakEven,
        remedy);
  }

  /** Ranks it by the monthly dollars that it might save at one request a second. */
  void concerns(double dollars) {
    weight = dollars * rate;
  }

  /** Sets the monthly saving: dollars at one request a second, and dollars at any rate. */
  void saves(double perRequest, double fixed) {
    weight = perRequest * rate + fixed;
    // A loss keeps its sign.
    saving = weight < 0 ? Math.min(-0.01, Findings.rounded(weight)) : Findings.rounded(weight);
  }
}
