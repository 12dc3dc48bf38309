package dev.partita.monitoring.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class TreeCodecTest {
  private static Map<String, Object> json(String json) throws IOException {
    return TreeCodec.JSON.read(json.replace('\'', '"').getBytes(UTF_8));
  }

  private static Map<String, Object> cbor(String hex) throws IOException {
    return TreeCodec.CBOR.read(HexFormat.of().parseHex(hex));
  }

  @Test
  void readsTheSmallestNumberTypeAndDropsNulls() throws IOException {
    assertEquals(
        Map.of("a", List.of(1, 1L << 32, BigInteger.TWO.pow(63), 1.5)),
        json("{'n':null,'a':[1,null,4294967296,9223372036854775808,1.50]}"));
    assertEquals(Map.of("a", 2), json("{'a':1,'a':2} ignored"));
    assertEquals(Map.of(), json(""));
    assertEquals(Map.of("a", List.of(1, 1.5f)), cbor("a1616183c101f6fa3fc00000"));
  }

  @Test
  void rejectsMalformedAndDeepBodies() throws IOException {
    String deepest = "{'a':".repeat(50) + "1" + "}".repeat(50);
    assertEquals(Set.of("a"), json(deepest).keySet());
    for (String body : List.of(" ", "[]", "{'a':", "{'a':" + deepest + "}")) {
      assertThrows(IOException.class, () -> json(body), body);
    }
    for (String body : List.of("bf", "a16161", "a161619f01", "a161614100", "80")) {
      assertThrows(IOException.class, () -> cbor(body), body);
    }
  }

  @Test
  void writesTimesAsSecondsAndTagsThemInCbor() {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("t", Instant.ofEpochMilli(1_500));
    members.put("n", null);
    members.put("m", new MapValue(Map.of("k", List.of(1, 2L, true, 0.5f, "😀"))));
    assertEquals(
        "{'t':1.5,'m':{'k':[1,2,true,'0.5','\\uD83D\\uDE00']}}",
        new String(TreeCodec.JSON.write(members), UTF_8).replace('"', '\''));
    assertEquals(
        "bf6174c1fb3ff8000000000000616dbf616b9f0102f563302e3564f09f9880ffffff",
        HexFormat.of().formatHex(TreeCodec.CBOR.write(members)));
  }

  @Test
  void parametersConvertScalarsButNotStructures() throws IOException {
    Parameters given = new Parameters(json("{'n':'12','s':{'x':1},'l':[{'x':2},3],'t':['a',1]}"));
    assertEquals(12, given.integer("n"));
    assertEquals("1", given.structure("s").text("x"));
    assertEquals(List.of("a", "1"), given.texts("t"));
    assertEquals(List.of(), given.structures("none"));
    assertEquals("The parameter none is required.", rejection(() -> given.structure("none")));
    assertEquals("The value 12 for parameter n is invalid.", rejection(() -> given.structure("n")));
    assertEquals("The value 12 for parameter n is invalid.", rejection(() -> given.texts("n")));
    assertEquals("The value 3 for parameter l is invalid.", rejection(() -> given.structures("l")));
  }

  private static String rejection(Executable read) {
    return assertThrows(ServiceException.class, read).getMessage();
  }
}
