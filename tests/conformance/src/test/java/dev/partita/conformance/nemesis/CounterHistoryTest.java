package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterHistoryTest {
  private final CounterHistory history = new CounterHistory();

  @ParameterizedTest
  @CsvSource({
    "0, 100, 0, true",
    "0, 101, 0, false",
    "0, 150, 50, true",
    "0, 151, 50, false",
    "1, 200, 0, true",
    "1, 201, 0, false",
    "2, 201, 0, false",
    "3, 900, 0, true",
    "4, 900, 0, true",
    "5, 900, 0, false"
  })
  void acceptsExactlyTheValuesWithinTheBound(
      long value, long start, long bound, boolean isAllowed) {
    // The second acknowledgement arrives after the third, and the fourth never.
    IntStream.range(0, 4).forEach(_ -> history.attempt());
    history.reached(1, 100);
    history.reached(3, 200);
    history.reached(2, 300);

    Runnable check = () -> history.check("read", value, start, Duration.ofNanos(bound));
    if (isAllowed) {
      check.run();
    } else {
      assertThrows(AssertionError.class, check::run);
    }
  }
}
