package dev.partita.engine.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.engine.group.MemoryLog;
import dev.partita.engine.group.MemoryStore;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacerTest {
  @ParameterizedTest
  @CsvSource({"10000, true", "10001, false"})
  void callersAreExpectedBackWithinARound(long later, boolean waits) {
    MemoryLog log = new MemoryLog(new MemoryStore());
    log.gather(Duration.ofSeconds(1));
    Pacer pacer = new Pacer(log);
    pacer.drained(8, 10_000, 0);
    assertEquals(waits, pacer.takeGathering(later) != null);
  }

  @ParameterizedTest
  @CsvSource({"12000, 2000", "18000, 4000", "60000, 5000"})
  void entriesAreSpreadOverARoundWithinTheLimitOfTheLog(long round, long spacing) {
    MemoryLog log = new MemoryLog(new MemoryStore());
    log.gather(Duration.ofNanos(5_000));
    log.setRoundTrip(Duration.ofNanos(10_000));
    Pacer pacer = new Pacer(log);
    pacer.completed(round);
    pacer.started(-100);
    assertEquals(spacing - 300, pacer.delayNanos(200));
  }
}
