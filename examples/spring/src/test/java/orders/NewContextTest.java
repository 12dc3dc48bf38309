package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.junit.PartitaWorker;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/** A new context does not find the table of another, so it can create its own. */
@SpringBootTest(properties = "spring.application.name=another")
@PartitaWorker
class NewContextTest {
  @Autowired private Orders orders;

  @RepeatedTest(2)
  @DirtiesContext
  void theApplicationStartsOnAnEmptyDatabase() {
    assertEquals(0, orders.revenue());
    orders.place("o-5", 100);
  }
}
