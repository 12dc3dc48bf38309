package dev.partita.inspect.advice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The advice so far, and what could not be judged. */
final class Findings {
  final List<Map<String, Object>> advice = new ArrayList<>();
  final List<Map<String, Object>> undecided = new ArrayList<>();

  void advise(Rule rule, String subject, String evidence, String change) {
    Map<String, Object> entry = entry(rule, subject);
    entry.put("Evidence", evidence);
    entry.put("Change", change);
    advice.add(entry);
  }

  /** Returns whether {@code seen} is enough to judge; if not, says so in the report. */
  boolean suffices(Rule rule, String subject, long seen, long needed, String what) {
    if (seen < needed) {
      cannotJudge(rule, subject, text("%,d of %,d %s", seen, needed, what));
    }
    return seen >= needed;
  }

  void cannotJudge(Rule rule, String subject, String reason) {
    Map<String, Object> entry = entry(rule, subject);
    entry.put("Reason", reason);
    undecided.add(entry);
  }

  private static Map<String, Object> entry(Rule rule, String subject) {
    Map<String, Object> entry = new LinkedHashMap<>();
    entry.put("Rule", rule.label());
    entry.put("Subject", subject);
    return entry;
  }

  /** Formats numbers in the same way in every locale. */
  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  static String text(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}
