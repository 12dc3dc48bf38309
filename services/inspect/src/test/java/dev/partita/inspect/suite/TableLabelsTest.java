package dev.partita.inspect.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TableLabelsTest {
  @Test
  void namesThatPeopleChooseStay() {
    for (String name :
        List.of(
            "orders",
            "orders-v2",
            "orders_2024",
            "app-decade",
            "app-version2",
            "12345678",
            "shop.ec2")) {
      assertEquals(name, TableLabels.stem(name));
    }
  }

  @Test
  void generatedSuffixesGo() {
    Random random = new Random(1);
    for (int round = 0; round < 1_000; round++) {
      UUID id = new UUID(random.nextLong(), random.nextLong());
      for (String suffix :
          List.of(
              id.toString(),
              id.toString().substring(0, 8),
              id.toString().replace("-", ""),
              "1767225600_" + id)) {
        assertEquals("my-orders-*", TableLabels.stem("my-orders-" + suffix));
      }
    }
  }
}
