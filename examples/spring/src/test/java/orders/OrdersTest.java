package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.junit.PartitaWorker;
import dev.partita.junit.TestControls;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Each test begins with the empty table that the application has created. */
@SpringBootTest
@PartitaWorker
class OrdersTest {
  @Autowired private Orders orders;

  @Test
  void revenueIsTheSumOfThePurchases() {
    orders.place("o-1", 1200);
    orders.place("o-2", 300);
    assertEquals(1500, orders.revenue());
  }

  @Test
  void aRetryAfterALostResponseCountsOnce(TestControls controls) {
    controls.fail("purchase", TestControls.Failure.ERROR_AFTER, 1);
    orders.place("o-3", 700);
    assertEquals(700, orders.revenue());
  }
}
