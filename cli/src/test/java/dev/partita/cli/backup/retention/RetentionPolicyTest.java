package dev.partita.cli.backup.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.cli.backup.retention.RetentionPolicy.Candidate;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetentionPolicyTest {
  private static final Instant NOW = Instant.parse("2027-01-03T08:00:00Z");
  private static final List<Rule> RULES = List.of(Rule.values());
  private static final List<String> ZONES =
      List.of("UTC", "America/New_York", "Asia/Kathmandu", "Australia/Lord_Howe");
  private final long seed = Long.getLong("partita.seed", 1);
  private final Random random = new Random(seed);

  private static Map<String, List<String>> keep(RetentionPolicy policy, String... times) {
    return policy.keep(
        Stream.of(times).map(time -> new Candidate(time, Instant.parse(time + ":00Z"))).toList(),
        NOW);
  }

  private static RetentionPolicy policy(Rule rule, int count, String zone) {
    return new RetentionPolicy(Map.of(rule, count), null, ZoneId.of(zone));
  }

  @Test
  void aWeekRunsFromMondayToSundayAcrossTheNewYear() {
    assertEquals(
        Map.of("2027-01-03T07:00", List.of("weekly 1"), "2026-12-27T23:59", List.of("weekly 2")),
        keep(
            policy(Rule.WEEKLY, 2, "UTC"),
            "2026-12-26T00:00",
            "2026-12-27T23:59",
            "2026-12-28T00:00",
            "2027-01-03T07:00"));
  }

  @Test
  void theZoneDefinesDaysAndARepeatedHourCountsTwice() {
    String[] times = {"2026-11-01T03:30", "2026-11-01T05:30", "2026-11-01T06:30"};
    assertEquals(
        Map.of(times[2], List.of("daily 1"), times[0], List.of("oldest daily")),
        keep(policy(Rule.DAILY, 2, "UTC"), times));
    assertEquals(
        Map.of(times[2], List.of("daily 1"), times[0], List.of("daily 2")),
        keep(policy(Rule.DAILY, 2, "America/New_York"), times));
    assertEquals(
        Set.of(times[1], times[2]),
        keep(policy(Rule.HOURLY, 2, "America/New_York"), times).keySet());
  }

  @Test
  void aSpanEndsAtTheNewestBackupThatIsNotInTheFuture() {
    assertEquals(
        Map.of(
            "2020-02-29T11:00", List.of("within 1m1h"),
            "2020-03-31T12:00", List.of("within 1m1h"),
            "2030-01-01T00:00", List.of("dated in the future")),
        keep(
            new RetentionPolicy(Map.of(), Span.parse("1m1h"), ZoneOffset.UTC),
            "2020-02-29T10:59",
            "2020-02-29T11:00",
            "2020-03-31T12:00",
            "2030-01-01T00:00"));
  }

  @Test
  void refusesAPolicyThatKeepsNothing() {
    for (Map<Rule, Integer> counts :
        List.of(
            Map.<Rule, Integer>of(), Map.of(Rule.LAST, 0), Map.of(Rule.LAST, 1, Rule.DAILY, -1))) {
      assertThrows(
          IllegalArgumentException.class, () -> new RetentionPolicy(counts, null, ZoneOffset.UTC));
    }
    for (String span : List.of("", "0d", "7", "1w", "-1d", "1d1y", "1d ", "9999999999d")) {
      assertThrows(IllegalArgumentException.class, () -> Span.parse(span), span);
    }
  }

  @Test
  void parsesRandomSpans() {
    for (int round = 0; round < 1_000; round++) {
      int[] parts = random.ints(4, -100_000, 100_000).map(each -> Math.max(0, each)).toArray();
      StringBuilder text = new StringBuilder();
      for (int unit = 0; unit < parts.length; unit++) {
        text.append(parts[unit] == 0 ? "" : parts[unit] + "ymdh".substring(unit, unit + 1));
      }
      if (!text.isEmpty()) {
        Span span = Span.parse(text.toString());
        assertEquals(Period.of(parts[0], parts[1], parts[2]), span.period());
        assertEquals(parts[3], span.hours());
        assertTrue(span.before(NOW.atZone(ZoneOffset.UTC)).toInstant().isBefore(NOW));
        text.insert(random.nextInt(text.length() + 1), "-. wé\n".charAt(random.nextInt(6)));
        assertThrows(IllegalArgumentException.class, () -> Span.parse(text.toString()));
      }
    }
  }

  @Test
  void randomHistoriesMatchAModelAndSurviveInterruptedAndConcurrentRuns() {
    int deleted = 0;
    for (int round = 0; round < 300; round++) {
      String where = "seed " + seed + ", round " + round;
      RetentionPolicy policy = randomPolicy();
      List<Candidate> all = randomHistory();
      Set<String> kept = policy.keep(all, NOW).keySet();
      assertEquals(model(policy, all), kept, where);
      assertFalse(kept.isEmpty(), where);
      deleted += all.size() - kept.size();

      List<Candidate> left =
          all.stream().filter(each -> kept.contains(each.id()) || random.nextBoolean()).toList();
      assertEquals(kept, policy.keep(left, NOW).keySet(), where);

      // A run that has not seen some backups deletes none that the policy keeps.
      List<Candidate> seen = all.stream().filter(_ -> random.nextBoolean()).toList();
      Set<String> keptOfSeen = policy.keep(seen, NOW).keySet();
      for (Candidate each : seen) {
        assertTrue(keptOfSeen.contains(each.id()) || !kept.contains(each.id()), where);
      }
    }
    assertTrue(deleted > 1_000, deleted + " deleted");
  }

  private RetentionPolicy randomPolicy() {
    Map<Rule, Integer> counts = new EnumMap<>(Rule.class);
    for (int rules = random.nextInt(4); rules > 0; rules--) {
      counts.put(RULES.get(random.nextInt(RULES.size())), random.nextInt(1, 8));
    }
    boolean hasSpan = counts.isEmpty() || random.nextInt(4) == 0;
    return new RetentionPolicy(
        counts,
        hasSpan ? Span.parse(random.nextInt(1, 2_000) + "h") : null,
        ZoneId.of(ZONES.get(random.nextInt(ZONES.size()))));
  }

  /** Has gaps from none to months, and may end in the future. */
  private List<Candidate> randomHistory() {
    List<Candidate> all = new ArrayList<>();
    Instant time = NOW.plusSeconds(random.nextInt(-30_000_000, 3_000_000));
    int scale = random.nextInt(10, 25);
    for (int count = random.nextInt(1, 50); count > 0; count--) {
      all.add(new Candidate("%03d".formatted(count), time));
      time = time.minusSeconds(random.nextInt(8) == 0 ? 0 : random.nextInt(1 << scale));
    }
    Collections.shuffle(all, random);
    return all;
  }

  /** Judges each backup by the periods of those that are newer. */
  private static Set<String> model(RetentionPolicy policy, List<Candidate> all) {
    Comparator<Candidate> order =
        Comparator.comparing(Candidate::time).thenComparing(Candidate::id);
    List<Candidate> past = all.stream().filter(each -> !each.time().isAfter(NOW)).toList();
    Set<String> kept = new HashSet<>();
    for (Candidate backup : all) {
      List<Candidate> newer = past.stream().filter(it -> order.compare(it, backup) > 0).toList();
      boolean keeps = !past.contains(backup);
      for (Rule rule : policy.counts().keySet()) {
        Set<String> periods = new HashSet<>();
        newer.forEach(each -> periods.add(period(rule, each, policy.zone())));
        keeps |=
            periods.size() < policy.counts().get(rule)
                && (newer.size() == past.size() - 1
                    || !periods.contains(period(rule, backup, policy.zone())));
      }
      if (policy.within() != null) {
        Instant end = backup.time().plusSeconds(3_600L * policy.within().hours());
        keeps |= newer.stream().noneMatch(each -> each.time().isAfter(end));
      }
      if (keeps) {
        kept.add(backup.id());
      }
    }
    return kept;
  }

  private static String period(Rule rule, Candidate backup, ZoneId zone) {
    ZonedDateTime time = backup.time().atZone(zone);
    String text = DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
    return switch (rule) {
      case LAST -> backup.id();
      case HOURLY -> text.substring(0, 13) + time.getOffset();
      case DAILY -> text.substring(0, 10);
      case WEEKLY ->
          time.get(IsoFields.WEEK_BASED_YEAR) + "W" + time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
      case MONTHLY -> text.substring(0, 7);
      case YEARLY -> text.substring(0, 4);
    };
  }
}
