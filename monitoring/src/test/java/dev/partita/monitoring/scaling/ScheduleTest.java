package dev.partita.monitoring.scaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.monitoring.wire.ServiceException;
import java.time.Instant;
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
        "cron(0 18 L * ? *)",
        "cron(0 18 ? * MO *)"
      })
  void whatIsNoScheduleIsRefused(String text) {
    assertThrows(ServiceException.class, () -> new Schedule(text, "UTC"));
  }
}
