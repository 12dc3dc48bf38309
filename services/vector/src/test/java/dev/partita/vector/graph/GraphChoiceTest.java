package dev.partita.vector.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.vector.graph.GraphChoice.Wanted;
import java.util.List;
import org.junit.jupiter.api.Test;

class GraphChoiceTest {
  @Test
  void theLargestAreChosenAndAnExistingOneGivesWayOnlyToAMuchLargerOne() {
    Wanted<String> existing = new Wanted<>("existing", 1_000, true);
    Wanted<String> twice = new Wanted<>("twice", 2_000, false);
    Wanted<String> larger = new Wanted<>("larger", 2_001, false);

    assertEquals(List.of("existing"), GraphChoice.of(List.of(twice, existing), 1));
    assertEquals(
        List.of("larger", "existing"), GraphChoice.of(List.of(twice, existing, larger), 2));
  }
}
