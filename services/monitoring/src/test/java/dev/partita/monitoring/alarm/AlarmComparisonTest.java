package dev.partita.monitoring.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AlarmComparisonTest {
  private static List<Integer> breaching(Alarm.Comparison comparison) {
    return Stream.of(4, 5, 6).filter(value -> comparison.holds(value, 5)).toList();
  }

  @Test
  void onlyInclusiveComparisonsHoldAtTheThreshold() {
    assertEquals(List.of(5, 6), breaching(Alarm.Comparison.GREATER_OR_EQUAL));
    assertEquals(List.of(6), breaching(Alarm.Comparison.GREATER));
    assertEquals(List.of(4), breaching(Alarm.Comparison.LESS));
    assertEquals(List.of(4, 5), breaching(Alarm.Comparison.LESS_OR_EQUAL));
  }
}
