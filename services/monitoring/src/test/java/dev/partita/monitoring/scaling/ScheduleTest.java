package dev.partita.monitoring.scaling;

import static java.time.temporal.TemporalAdjusters.dayOfWeekInMonth;
import static java.time.temporal.TemporalAdjusters.lastInMonth;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
  private static final Instant CREATED = Instant.parse("2026-12-24T03:57:52Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "at(2026-12-24T18:00:00)         | UTC           | 2026-12-24T18:00:00Z | true",
        "at(2026-12-24T18:00:30)         | UTC           | 2026-12-24T18:00:00Z | true",
        "at(2026-12-24T18:00:00)         | UTC           | 2026-12-24T18:01:00Z | false",
        "at(2026-12-24T18:00:00)         | Europe/Berlin | 2026-12-24T17:00:00Z | true",
        "rate(5 minutes)                 | UTC           | 2026-12-24T04:02:00Z | true",
        "rate(5 minutes)                 | UTC           | 2026-12-24T04:03:00Z | false",
        "rate(5 minutes)                 | UTC           | 2026-12-24T03:57:00Z | false",
        "rate(1 hour)                    | UTC           | 2026-12-24T05:57:00Z | true",
        "cron(0 18 ? * MON-FRI *)        | UTC           | 2026-12-24T18:00:00Z | true",
        "cron(0 18 ? * MON-FRI *)        | UTC           | 2026-12-26T18:00:00Z | false",
        "cron(0 18 ? * FRI-MON *)        | UTC           | 2026-12-27T18:00:00Z | true",
        "cron(0 18 ? * FRI-MON *)        | UTC           | 2026-12-24T18:00:00Z | false",
        "cron(0 18 ? * 5 *)              | UTC           | 2026-12-24T18:00:00Z | true",
        "cron(0/15 8-17 * * ? *)         | UTC           | 2026-12-24T08:45:00Z | true",
        "cron(0/15 8-17 * * ? *)         | UTC           | 2026-12-24T08:50:00Z | false",
        "cron(0 0 1 JAN,JUL ? 2027-2030) | UTC           | 2027-07-01T00:00:00Z | true",
        "cron(0 0 1 JAN,JUL ? 2027-2030) | UTC           | 2026-07-01T00:00:00Z | false",
        "cron(0 18 L * ? *)              | UTC           | 2028-02-29T18:00:00Z | true",
        "cron(0 18 L * ? *)              | UTC           | 2028-02-28T18:00:00Z | false",
        "cron(0 18 ? * FRIL *)           | UTC           | 2026-12-25T18:00:00Z | true",
        "cron(0 18 ? * thu#4 *)          | UTC           | 2026-12-24T18:00:00Z | true",
        "cron(0 0 15W * ? *)             | UTC           | 2026-11-16T00:00:00Z | true",
        "cron(0 22-2 * NOV-FEB ? *)      | UTC           | 2027-01-05T01:00:00Z | true",
        "cron(0 22-2 * NOV-FEB ? *)      | UTC           | 2027-03-05T01:00:00Z | false",
        "cron(0 0 L * ? *)               | Asia/Kolkata  | 2026-12-30T18:30:00Z | true",
        "cron(0 9 * * ? *)               | Europe/Berlin | 2027-03-28T07:00:00Z | true",
        "cron(* * * * * *)               | UTC           | 2026-12-24T18:00:00Z | true",
        "cron(0 18 25 * FRI *)           | UTC           | 2026-12-25T18:00:00Z | true",
        "cron(0 18 25 * THU *)           | UTC           | 2026-12-25T18:00:00Z | false",
        "cron(0/60 */24 ? * ? ?)         | UTC           | 2026-12-24T00:00:00Z | true",
        "cron(0 0 1 JAN/3 ? *)           | UTC           | 2027-04-01T00:00:00Z | true",
        "cron(0 0 30 FEB ? *)            | UTC           | 2027-03-02T00:00:00Z | false",
      })
  void isDue(String text, String zone, Instant minute, boolean isDue) {
    assertEquals(isDue, new Schedule(text, zone).isDue(minute, CREATED));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tomorrow",
        "at(noon)",
        "rate(0 minutes)",
        "rate(5 seconds)",
        "cron(0 18 * * *)",
        "cron(60 18 * * ? *)",
        "cron(70-5 18 * * ? *)",
        "cron(0 L * * ? *)",
        "cron(0 18 32W * ? *)",
        "cron(0 18 ? * 2#6 *)",
        "cron(0 18 ? * 2#1,3#2 *)",
        "cron(0 18 ? * MONDAY *)",
        "cron(5x 18 * * ? *)",
        "cron(0/0 18 * * ? *)",
        "cron(0 18 * * ? 1-999999999)",
        "cron(0 18 ? * MO *)"
      })
  void whatIsNoScheduleIsRefused(String text) {
    assertThrows(ServiceException.class, () -> new Schedule(text, "UTC"));
  }

  @ParameterizedTest
  @CsvSource({
    "10:07:00, 10:02, false", "10:07:00, 10:07, true", "10:07:00, 10:08, false",
    "10:07:00, 10:12, true", "10:07:30, 10:07, false", "10:07:30, 10:08, true"
  })
  void aRateRunsAtItsStartTimeAndThenRepeats(String start, String minute, boolean isDue) {
    Map<String, Object> action =
        Map.of(
            "ScheduledActionName", "a",
            "Schedule", "rate(5 minutes)",
            "CreationTime", "2026-12-24T03:55:00Z",
            "StartTime", "2026-12-24T" + start + "Z",
            "ScalableTargetAction", Map.of("MinCapacity", 1));
    assertEquals(
        isDue,
        ScheduledAction.of(new Parameters(action))
            .isDue(Instant.parse("2026-12-24T" + minute + ":00Z")));
  }

  @Test
  void relativeDaysAgreeWithTheCalendar() {
    for (LocalDate day = LocalDate.of(2027, 1, 1); day.getYear() < 2029; day = day.plusDays(1)) {
      int last = day.lengthOfMonth();
      assertDueOn(day, "L * ?", day.getDayOfMonth() == last);
      assertDueOn(day, "L-2 * ?", day.getDayOfMonth() == last - 2);
      assertDueOn(day, "LW * ?", day.equals(nearestWeekday(day.withDayOfMonth(last))));
      for (int wanted : new int[] {1, 15, 30, 31}) {
        assertDueOn(
            day,
            wanted + "W * ?",
            wanted <= last && day.equals(nearestWeekday(day.withDayOfMonth(wanted))));
      }
      assertDueOn(day, "? * 6L", day.equals(day.with(lastInMonth(DayOfWeek.FRIDAY))));
      assertDueOn(day, "? * 2#1", day.equals(day.with(dayOfWeekInMonth(1, DayOfWeek.MONDAY))));
      assertDueOn(day, "? * 1#5", day.equals(day.with(dayOfWeekInMonth(5, DayOfWeek.SUNDAY))));
    }
  }

  private static LocalDate nearestWeekday(LocalDate day) {
    return switch (day.getDayOfWeek()) {
      case SATURDAY -> day.plusDays(day.getDayOfMonth() == 1 ? 2 : -1);
      case SUNDAY -> day.plusDays(day.getDayOfMonth() == day.lengthOfMonth() ? -2 : 1);
      default -> day;
    };
  }

  private static void assertDueOn(LocalDate day, String dayFields, boolean isDue) {
    Schedule schedule = new Schedule("cron(0 0 " + dayFields + " *)", "UTC");
    Instant midnight = day.atStartOfDay().toInstant(ZoneOffset.UTC);
    assertEquals(isDue, schedule.isDue(midnight, CREATED), () -> dayFields + " on " + day);
  }

  /** Ranges and steps mean what they did when earlier versions stored them. */
  @Test
  void rangesWrapAndStepInEveryField() {
    Random random = new Random(Long.getLong("partita.seed", 1));
    int[][] bounds = {{0, 59}, {0, 23}, {1, 31}, {1, 12}, {1, 7}};
    for (int round = 0; round < 3_000; round++) {
      Instant minute = Instant.ofEpochSecond(1_800_000_000L + 60L * random.nextInt(2_000_000));
      LocalDateTime time = LocalDateTime.ofInstant(minute, ZoneOffset.UTC);
      int[] values = {
        time.getMinute(),
        time.getHour(),
        time.getDayOfMonth(),
        time.getMonthValue(),
        time.getDayOfWeek().getValue() % 7 + 1
      };
      int field = random.nextInt(values.length);
      int size = bounds[field][1] - bounds[field][0] + 1;
      int first = bounds[field][0] + random.nextInt(size);
      int last = bounds[field][0] + random.nextInt(size);
      int step = 1 + random.nextInt(random.nextBoolean() ? 3 : 70);
      String[] fields = {"*", "*", "*", "*", "*", "*"};
      fields[field] = first + "-" + last + "/" + step;
      String text = "cron(" + String.join(" ", fields) + ")";
      int offset = Math.floorMod(values[field] - first, size);
      assertEquals(
          offset <= Math.floorMod(last - first, size) && offset % step == 0,
          new Schedule(text, "UTC").isDue(minute, CREATED),
          () -> text + " at " + minute);
    }
  }
}
