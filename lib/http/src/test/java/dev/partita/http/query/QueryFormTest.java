package dev.partita.http.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.http.query.QueryForm.Parameter;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

class QueryFormTest {
  private static final List<String> PIECES =
      List.of("a", ".", "&", "=", "%", "+", " ", "\0", "\u00e9", "\ud83d\ude00");

  @Test
  void malformedFormsAreRejected() {
    for (String form : List.of("a", "a=1&b", "a=1&&b=2", "a=%", "%zz=1")) {
      assertThrows(
          IllegalArgumentException.class,
          () -> QueryForm.parse(form.getBytes(UTF_8), _ -> true),
          form);
    }
  }

  @Test
  void encodedParametersAreDecodedInOrder() {
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < 2_000; round++) {
      List<Parameter> sent = new ArrayList<>();
      StringJoiner form = new StringJoiner("&");
      for (int count = random.nextInt(6); count > 0; count--) {
        String name = text(random);
        String value = text(random);
        sent.add(new Parameter(name, value));
        form.add(URLEncoder.encode(name, UTF_8) + "=" + URLEncoder.encode(value, UTF_8));
      }
      byte[] body = form.toString().getBytes(UTF_8);
      String message = "seed " + seed + ": " + form;
      assertEquals(sent, QueryForm.parse(body, _ -> true), message);
      assertEquals(
          sent.stream().filter(parameter -> parameter.name().equals("a")).toList(),
          QueryForm.parse(body, "a"::equals),
          message);
    }
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int count = random.nextInt(4); count > 0; count--) {
      text.append(PIECES.get(random.nextInt(PIECES.size())));
    }
    return text.toString();
  }
}
