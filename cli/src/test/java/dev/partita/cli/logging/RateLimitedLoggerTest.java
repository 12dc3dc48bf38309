package dev.partita.cli.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class RateLimitedLoggerTest {
  @Test
  void repeatsAreCountedAndDoNotHideErrors() {
    AtomicLong nanos = new AtomicLong();
    List<String> lines = new ArrayList<>();
    Logger logger =
        new RateLimitedLogger(
            "test",
            lines::add,
            new Clock() {
              @Override
              public long wallMillis() {
                return 0;
              }

              @Override
              public long monotonicNanos() {
                return nanos.get();
              }
            });
    logger.info("ignored");
    logger.warn("first {}", "a\nb");
    logger.warn("second");
    logger.error("third", new IOException("cause"));
    nanos.set(60_000_000_000L);
    logger.warn("fourth");
    assertEquals(
        List.of(
            "Ratis: first a b",
            "Ratis error: third: java.io.IOException: cause (1 earlier messages suppressed)",
            "Ratis: fourth"),
        lines);
  }
}
