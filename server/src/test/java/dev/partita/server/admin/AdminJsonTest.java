package dev.partita.server.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AdminJsonTest {
  private static Map<String, Object> read(String json) throws AdminException {
    return AdminJson.read(json.replace('\'', '"').getBytes(UTF_8));
  }

  private static String rejection(String json) {
    return assertThrows(AdminException.class, () -> read(json)).getMessage();
  }

  @Test
  void readsLongsAndDoublesAndDropsNulls() throws AdminException {
    assertEquals(
        Map.of("a", List.of(1L, 1.5, 100.0, "9223372036854775808", true)),
        read("{'n':null,'a':[1,null,1.50,1e2,9223372036854775808,true]}"));
    assertEquals(Map.of("a", 2L), read("{'a':1,'a':2,'a':null}"));
    assertEquals(Map.of(), read(" \n"));
  }

  @Test
  void rejectsEverythingButOneObject() throws AdminException {
    assertEquals("the body must be a JSON object", rejection("[1,"));
    assertEquals("the body has more than one JSON object", rejection("{} 1"));
    assertEquals("the body is not JSON", rejection("{'a':"));
    String deepest = "{'a':".repeat(50) + "1" + "}".repeat(50);
    assertEquals(Set.of("a"), read(deepest).keySet());
    assertEquals("the body is not JSON", rejection("{'a':" + deepest + "}"));
  }

  @Test
  void writesIndentedJsonWithoutNulls() {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("Z", List.of(1, 2L, 1e21, Double.NaN, 0.5f, BigDecimal.TEN, Instant.EPOCH));
    object.put("Null", null);
    object.put("Set", Set.of(Map.of("é", "😀\n")));
    object.put("Empty", Map.of());
    assertEquals(
        """
        {
          "Z" : [ 1, 2, 1.0E21, "NaN", "0.5", "10", "1970-01-01T00:00:00Z" ],
          "Set" : [ {
            "é" : "\\uD83D\\uDE00\\n"
          } ],
          "Empty" : { }
        }
        """,
        new String(AdminJson.write(object), UTF_8));
  }
}
