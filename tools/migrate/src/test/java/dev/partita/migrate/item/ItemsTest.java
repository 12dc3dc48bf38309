package dev.partita.migrate.item;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ItemsTest {
  private static final byte[] KEY = "0123456789abcdef".getBytes(UTF_8);

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  @Test
  void digestsIgnoreOrderAndNotation() throws IOException {
    assertEquals(
        Digests.of(
            json(
                "{'a':{'N':'1.50'},'b':{'NS':['100','0.0']},"
                    + "'m':{'M':{'x':{'S':''},'y':{'B':'AA'}}}}")),
        Digests.of(
            json(
                "{'m':{'M':{'y':{'B':'AA=='},'x':{'S':''}}},'b':{'NS':['-0',"
                    + "'1e2']},'a':{'N':'15E-1'}}")));
  }

  @Test
  void digestsTellAllOtherDifferences() throws IOException {
    List<String> values =
        List.of(
            "'S':'1'",
            "'N':'1'",
            "'SS':['1']",
            "'L':[{'S':'1'}]",
            "'SS':['a','b']",
            "'SS':['ab']",
            "'N':'1.0000000000000000000000000000000000001'",
            "'L':[{'S':'1'},{'S':'2'}]",
            "'L':[{'S':'2'},{'S':'1'}]",
            "'L':[{'L':[]},{'L':[]}]",
            "'L':[{'L':[{'L':[]}]}]",
            "'M':{}",
            "'L':[]",
            "'BOOL':true",
            "'BOOL':false",
            "'NULL':true",
            "'S':'\\ud800'",
            "'S':'?'");
    Set<Bytes> digests = new HashSet<>();
    for (String value : values) {
      assertTrue(digests.add(Digests.of(json("{'a':{" + value + "}}"))), value);
    }
    assertThrows(IOException.class, () -> Digests.of(json("{'a':{'X':'1'}}")));
  }

  @Test
  void slicesAreTheItemsOfAResponse() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      List<String> items = new ArrayList<>();
      for (int count = random.nextInt(5); count > 0; count--) {
        String text =
            Character.toString(random.nextInt(1, 0xd000)) + "}\"é😀".repeat(random.nextInt(2_000));
        items.add("{ " + new JsonTree(text).json() + " : {\"L\":[ {\"M\":{}} ]} }");
      }
      byte[] body = ("{\"Count\":1, \"Items\" : " + items + "}").getBytes(UTF_8);
      List<String> found = new ArrayList<>();
      ItemJson.read(
          body,
          (name, parser) -> {
            if (name.equals("Items")) {
              ItemJson.slices(parser, body).forEach(item -> found.add(new String(item, UTF_8)));
            }
          });
      assertEquals(items, found);
    }
  }

  @Test
  void masksKeepTypesAndEquality() throws IOException {
    Masks masks = new Masks(List.of("l.card"), List.of("a", "b", "n", "m", "x.y"), KEY);
    String item =
        "{'a':{'S':'secret'},'b':{'SS':['secret']},'n':{'N':'1.0'},"
            + "'x.y':{'B':'c2VjcmV0'},'kept':{'S':'k'},"
            + "'m':{'M':{'n':{'N':'1'},'f':{'BOOL':true}}},"
            + "'l':{'L':[{'M':{'card':{'S':'secret'},'id':{'N':'7'}}}]}}";
    JsonTree masked = JsonTree.parse(masks.apply(json(item)));
    assertFalse(masked.json().matches(".*(secret|c2VjcmV0|card|true).*"), masked.json());
    assertEquals(masked.get("a").get("S"), masked.get("b").get("SS").elements().getFirst());
    assertEquals(masked.get("n"), masked.get("m").get("M").get("n"));
    assertTrue(masked.get("n").get("N").text().matches("[0-9]{20,38}"));
    assertEquals("k", masked.get("kept").get("S").text());
    assertEquals("{\"L\":[{\"M\":{\"id\":{\"N\":\"7\"}}}]}", masked.get("l").json());
    Masks other = new Masks(List.of(), List.of("a"), "another key".getBytes(UTF_8));
    assertNotEquals(masked.get("a"), JsonTree.parse(other.apply(json(item))).get("a"));
  }
}
