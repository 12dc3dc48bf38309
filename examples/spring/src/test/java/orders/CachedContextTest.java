package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.junit.PartitaWorker;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Shares its context with {@link OrdersTest}. The table is created once, and both have it. */
@SpringBootTest
@PartitaWorker
class CachedContextTest {
  private final DynamoDbClient client;
  private final Orders orders;

  @Autowired
  CachedContextTest(DynamoDbClient client, Orders orders) {
    this.client = client;
    this.orders = orders;
  }

  @Nested
  class Tables {
    @Test
    void areThoseOfTheApplication() {
      assertEquals(List.of("purchase"), client.listTables().tableNames());
    }
  }

  @Nested
  class Revenue {
    @Test
    void beginsAtZero() {
      assertEquals(0, orders.revenue());
      orders.place("o-4", 100);
    }
  }
}
