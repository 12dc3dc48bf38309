package dev.partita.inspect.advice;

import java.util.LinkedHashMap;
import java.util.Map;

/** One piece of advice, as JSON. It is a suggestion until a trial says otherwise. */
final class Finding {
  final Map<String, Object> tree = new LinkedHashMap<>();

  /** Orders the findings: the saving, or else the cost that is at stake. */
  double weight;

  /** Whether its trial was not run for lack of time. */
  boolean isOutOfTime;

  private final double rate;

  Finding(Rule rule, String subject, String evidence, String change, double rate) {
    this.rate = rate;
    tree.put("Rule", rule.label());
    tree.put("Subject", subject);
    tree.put("Evidence", evidence);
    tree.put("Change", change);
    tree.put("Status", "suggestion");
  }

  /** Adds a sentence to one of its texts. */
  void append(String member, String sentence) {
    tree.merge(member, sentence, (before, _) -> before + " " + sentence);
  }

  /** Ranks it by the monthly dollars that it might save at one request a second. */
  void concerns(double dollars) {
    weight = dollars * rate;
  }

  /** Sets the monthly saving: dollars at one request a second, and dollars at any rate. */
  void saves(double perRequest, double fixed) {
    weight = perRequest * rate + fixed;
    tree.put("MonthlySaving", Findings.rounded(weight));
  }
}
