package dev.partita.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JsonTreeTest {
  private static JsonTree parse(String json) throws IOException {
    return JsonTree.parse(json.replace('\'', '"').getBytes(UTF_8));
  }

  private static String json(JsonTree tree) {
    return tree.json().replace('"', '\'');
  }

  @Test
  void keepsNullsOrderAndEveryDigit() throws IOException {
    String json = "{'z':null,'a':[null,1.50,1E+400,123456789012345678901234567890,true]}";
    assertEquals(json, json(parse(json)));
    assertEquals(new BigDecimal("7"), parse("7").value());
  }

  @Test
  void theLastDuplicateWinsInThePlaceOfTheFirst() throws IOException {
    assertEquals("{'a':null,'b':2}", json(parse("{'a':1,'b':2,'a':null}")));
  }

  @Test
  void parsesTheFirstValueOrAllOfThem() throws IOException {
    assertFalse(parse(" ").isThere());
    assertEquals("{}", json(parse("{} x")));
    assertEquals(3, JsonTree.parseAll("{} null 1".getBytes(UTF_8)).size());
  }

  @Test
  void escapesOnlyWhatJsonRequires() {
    assertEquals("'é😀/\\n\\u001B'", json(new JsonTree("é😀/\n\u001b")));
  }

  @Test
  void writesValuesOfOtherTypesAsStrings() {
    assertEquals(
        "['1','2','0.5','[x]',null,[true]]",
        json(
            new JsonTree(
                Arrays.asList(1, 2L, 0.5, Set.of("x"), null, new JsonTree(List.of(true))))));
  }

  @Test
  void limitsTheDepth() throws IOException {
    String deepest = "[".repeat(1_000) + "]".repeat(1_000);
    assertEquals(deepest, json(parse(deepest)));
    assertThrows(IOException.class, () -> parse("[" + deepest + "]"));
  }
}
