package dev.partita.cli.backup.retention;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules of restic's {@code forget}. A backup is kept if any rule selects it.
 *
 * @param counts how many periods each rule keeps; periods without a backup do not count
 * @param within keeps all backups that are at most this much older than the newest
 * @param zone defines the calendar
 */
public record RetentionPolicy(Map<Rule, Integer> counts, @Nullable Span within, ZoneId zone) {
  private static final Comparator<Candidate> NEWEST_FIRST =
      Comparator.comparing(Candidate::time).thenComparing(Candidate::id).reversed();

  /** An intact backup. */
  public record Candidate(String id, Instant time) {}

  /** Throws an {@link IllegalArgumentException} with a message for the user. */
  public RetentionPolicy {
    counts = Map.copyOf(counts);
    counts.forEach((rule, count) -> {
      if (count < 0) {
        throw new IllegalArgumentException("--keep-" + rule.label() + " must not be negative");
      }
    });
    if (within == null && counts.values().stream().allMatch(count -> count == 0)) {
      throw new IllegalArgumentException(
          "this policy would keep no backup; give a --keep option with a positive value");
    }
  }

  /**
   * The reasons for each kept backup of one table, by id. Backups after {@code now} are kept, but
   * take no part in the rules: their dates are wrong, or the clock is.
   */
  public Map<String, List<String>> keep(Collection<Candidate> backups, Instant now) {
    Map<String, List<String>> kept = new HashMap<>();
    List<Candidate> past = new ArrayList<>();
    for (Candidate backup : backups) {
      if (backup.time.isAfter(now)) {
        add(kept, backup, "dated in the future");
      } else {
        past.add(backup);
      }
    }
    past.sort(NEWEST_FIRST);
    if (!past.isEmpty()) {
      for (Rule rule : Rule.values()) {
        keepPeriods(rule, past, kept);
      }
      keepRecent(past, kept);
    }
    return kept;
  }

  private void keepPeriods(Rule rule, List<Candidate> past, Map<String, List<String>> kept) {
    int count = counts.getOrDefault(rule, 0);
    Set<Object> periods = new HashSet<>();
    for (int position = 0; position < past.size() && periods.size() < count; position++) {
      Candidate backup = past.get(position);
      if (periods.add(rule.period(backup.time.atZone(zone), position))) {
        add(kept, backup, rule.label() + " " + periods.size());
      } else if (position == past.size() - 1) {
        // A rule that lacks periods reaches as far back as it can.
        add(kept, backup, "oldest " + rule.label());
      }
    }
  }

  private void keepRecent(List<Candidate> past, Map<String, List<String>> kept) {
    if (within != null) {
      ZonedDateTime start = within.before(past.getFirst().time.atZone(zone));
      for (Candidate backup : past) {
        if (!backup.time.isBefore(start.toInstant())) {
          add(kept, backup, "within " + within.text());
        }
      }
    }
  }

  private static void add(Map<String, List<String>> kept, Candidate backup, String reason) {
    kept.computeIfAbsent(backup.id, _ -> new ArrayList<>()).add(reason);
  }
}
