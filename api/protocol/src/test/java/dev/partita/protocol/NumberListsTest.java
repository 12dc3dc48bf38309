package dev.partita.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.model.api.PutItemRequest;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The shortcut for numbers in lists gives what the general path gives. */
class NumberListsTest {
  private static final List<String> ODD =
      List.of(
          "{'N':'-0'}",
          "{'N':'0.000'}",
          "{'N':'007.50'}",
          "{'N':'1.'}",
          "{'N':'.5'}",
          "{'N':'-'}",
          "{'N':''}",
          "{'N':'1.2.3'}",
          "{'N':'1e5'}",
          "{'N':'+1'}",
          "{'N':'1 '}",
          "{'N':'\\u0031'}",
          "{'N':1}",
          "{'N':'1','S':'a'}",
          "{'N':'1'",
          "{'S':'1'}",
          "{'L':[{'N':'1'}]}",
          "{'L':[]}",
          "null",
          "",
          "{'N':'999999999999999999'}",
          "{'N':'1000000000000000000'}");

  private final ProtocolFixture fixture = new ProtocolFixture();

  private static String element(Random random) {
    if (random.nextInt(6) == 0) {
      return ODD.get(random.nextInt(ODD.size()));
    }
    StringBuilder digits = new StringBuilder("0".repeat(random.nextInt(3) * 10));
    random.ints(1 + random.nextInt(21), 0, 10).forEach(digits::append);
    if (random.nextBoolean()) {
      digits.insert(random.nextInt(digits.length()), '.');
    }
    return "{'N':"
        + (random.nextBoolean() ? " '" : "'")
        + (random.nextBoolean() ? "-" : "")
        + digits
        + "'}";
  }

  private Object outcome(String list) {
    int before = fixture.database.requests.size();
    String answer =
        fixture.answer("PutItem", "{'TableName':'table','Item':{'e':{'L':[" + list + "]}}}");
    return fixture.database.requests.size() == before
        ? answer
        : ((PutItemRequest) fixture.database.last()).item();
  }

  @Test
  void randomListsAreReadAlike() {
    Random random = new Random(1);
    int accepted = 0;
    for (int round = 0; round < 5_000; round++) {
      String list =
          Stream.generate(() -> element(random))
              .limit(random.nextInt(6))
              .collect(Collectors.joining(List.of(",", ", ", ",", " ").get(random.nextInt(4))));
      Object general = outcome(list.replace("{", "{\n"));
      assertEquals(general, outcome(list), list);
      accepted += general instanceof String ? 0 : 1;
    }
    assertTrue(accepted > 2_000 && accepted < 4_900, accepted + " lists were accepted");
  }
}
