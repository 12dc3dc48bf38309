package dev.partita.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import dev.partita.itemfile.Compression;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What export and the console write, import reads back the same. */
class RoundTripTest extends TransferFixture {
  private static final long SEED = Long.getLong("partita.seed", 1);

  private static final List<String> PIECES =
      List.of(
          "=", "+", "-", "@", "'", "'", "\"", ",", ";", "|", "\t", "\r", "\n", " ", "é", "😀", "a",
          "{", "[", "1", "007", ".", "e5", "Total", " (S)", "true", "\\", "\0", "\uFEFF", "\u00A0");

  private static final List<String> NAMES =
      List.of(
          "S",
          "$B",
          "$SS",
          "$NS",
          "$BS",
          "$M",
          "Item",
          "Items",
          "items",
          "RequestItems",
          "PutRequest",
          "DeleteRequest",
          "id",
          "ID",
          "id (S)",
          "n (N)",
          " n",
          "=n",
          "Until",
          "until",
          "2026");

  private static final String EXPIRY =
      ",'TimeToLiveSpecification':{'AttributeName':'UNTIL','Enabled':true}";

  private int tables;

  private static <T> T any(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(5); left > 0; left--) {
      text.append(any(random, PIECES));
    }
    return text.toString();
  }

  private static Object value(Random random, int depth) {
    String number =
        random.nextBoolean()
            ? random.nextInt(-9, 9) + "." + random.nextInt(1000)
            : random.nextLong() + "" + random.nextInt(1 << 30) + "E" + random.nextInt(-99, 90);
    String binary =
        any(
            random,
            List.of(
                "+A==", "1234", Base64.getEncoder().encodeToString(text(random).getBytes(UTF_8))));
    return switch (random.nextInt(depth > 2 ? 6 : 13)) {
      case 0, 1, 2 -> Map.of("S", text(random));
      case 3 -> Map.of("N", number);
      case 4 -> Map.of("BOOL", random.nextBoolean());
      case 5 -> Map.of("NULL", true);
      case 6, 7 ->
          Map.of(
              "M",
              random.nextInt(9) == 0
                  ? Map.of()
                  : Map.of(any(random, NAMES), value(random, depth + 1)));
      case 8 ->
          Map.of(
              "L",
              IntStream.range(0, random.nextInt(3))
                  .mapToObj(_ -> value(random, depth + 1))
                  .toList());
      case 9 -> Map.of("B", binary);
      case 10 -> Map.of("SS", List.of(text(random), "other"));
      case 11 -> Map.of("NS", List.of(number));
      default -> Map.of("BS", List.of(binary));
    };
  }

  private String table(String key) throws IOException {
    String name = "table" + tables++;
    String schema = SCHEMA.formatted(name, EXPIRY).replace("'id'", "'" + key + "'");
    imports(0, "--schema", write("schema.json", schema));
    return name;
  }

  private String filled(String key, List<Map<String, Object>> items) throws IOException {
    List<String> lines =
        items.stream().map(item -> new JsonTree(Map.of("Item", item)).json()).toList();
    String table = table(key);
    imports(0, table, Files.write(directory.resolve("source"), lines));
    return table;
  }

  private String randomTable(Random random, String key, int count) throws IOException {
    List<String> names = new ArrayList<>();
    for (int left = random.nextInt(1, 9); left > 0; left--) {
      names.add(random.nextBoolean() ? any(random, NAMES) : any(random, PIECES) + text(random));
    }
    List<Map<String, Object>> items = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      Map<String, Object> item = new LinkedHashMap<>();
      for (int left = random.nextInt(5); left > 0; left--) {
        item.put(any(random, names), value(random, 0));
      }
      item.put(key, Map.of("S", any(random, PIECES) + text(random)));
      items.add(item);
    }
    return filled(key, items);
  }

  private void assertSameItems(String source, String copy, String label) throws IOException {
    Set<JsonTree> copied = new HashSet<>(call("Scan", copy).get("Items").elements());
    for (JsonTree item : call("Scan", source).get("Items").elements()) {
      assertTrue(copied.remove(item), "seed %d, %s: %s".formatted(SEED, label, item.json()));
    }
    assertEquals(Set.of(), copied, label);
  }

  private void assertRoundTrips(String source, String key) throws IOException {
    for (String format : List.of("lines", "plain-json", "marked-json", "csv", "typed-csv")) {
      Path file = directory.resolve("exported");
      exports(0, source, file, "--format", format);
      String copy = table(key);
      imports(0, copy, file);
      assertSameItems(source, copy, format);
      imports(0, copy, file, "--format", format);
      assertSameItems(source, copy, format);
    }
    Path file = directory.resolve("exported.tsv.gz");
    exports(0, source, file);
    String copy = table(key);
    imports(0, copy, file);
    assertSameItems(source, copy, "tsv");
  }

  @Test
  void randomItemsSurviveEveryFormat() throws IOException {
    Random random = new Random(SEED);
    for (String key : List.of("id", "id", "Item", "PutRequest", "id (S)", "=n", " n")) {
      assertRoundTrips(randomTable(random, key, 150), key);
    }
  }

  @Test
  void itemsThatLookLikeAHeaderOrTotalsSurvive() throws IOException {
    List<Map<String, Object>> items = new ArrayList<>();
    for (String id : List.of("a", "Total", "sum", "id (S)")) {
      items.add(Map.of("id", Map.of("S", id), " x", Map.of("S", " x (S)")));
    }
    items.add(Map.of("id", Map.of("S", "Grand total")));
    assertRoundTrips(filled("id", items), "id");
  }

  @Test
  void textStaysTextInASpreadsheet() throws IOException {
    String item =
        "{'id':'=1+1','@a':' -2','n':-3,'s':'x;=1','m':{'k':[1]},'z':null,'zip':'007','e':''}";
    imports(0, create("formulas"), write("formulas.json", item));
    Path file = directory.resolve("formulas.csv");
    exports(0, "formulas", file);
    assertEquals(
        """
        "id (S)","'@a (S)","e (S)","m (M)","n (N)","s (S)","z (NULL)","zip (S)"\r
        "'=1+1","' -2","'","{""k"":{""L"":[{""N"":""1""}]}}","-3","x;'=1","true","'007"\r
        """,
        Files.readString(file));
  }

  @Test
  void theNameOfAFileChoosesItsFormat() throws IOException {
    imports(0, create("named"), write("named.json", "{'id':'a,b','n':1.234}"));
    String csv = "'id (S)','n (N)'\r\n'a,b','1.234'\r\n";
    Map<String, String> contents =
        Map.of(
            "a.CSV",
            csv,
            "a.csv.gz",
            csv,
            "a.tsv.zst",
            "'id (S)'\t'n (N)'\r\n'a,b'\t'1.2340'\r\n",
            "a.jsonl.gz",
            "{'Item':");
    for (Map.Entry<String, String> expected : contents.entrySet()) {
      Path file = directory.resolve(expected.getKey());
      exports(0, "named", file);
      String name = expected.getKey();
      Compression compression =
          name.endsWith("gz")
              ? Compression.GZIP
              : name.endsWith("zst") ? Compression.ZSTD : Compression.NONE;
      try (InputStream in = compression.decompress(Files.newInputStream(file))) {
        String text = new String(in.readAllBytes(), UTF_8).replace('"', '\'');
        assertTrue(text.startsWith(expected.getValue()), text);
      }
    }
    Path file = directory.resolve("lines.csv");
    exports(0, "named", file, "--format", "lines");
    assertTrue(Files.readString(file).startsWith("{"));
    imports(0, "named", file);
    exports(2, "named", directory.resolve("a.xlsx"));
    assertFalse(Files.exists(directory.resolve("a.xlsx")));
    exports(2, "named", file, "--schema", file);

    imports(0, "named", write("one.tsv", "id\nc,d"), write("braces.csv", "{x},id\n1,e"));
    assertEquals(Set.of("a,b", "c,d", "e"), items("named").keySet());
  }

  /** Runs the console's own modules in Node.js. */
  @Test
  @Tag("slow")
  void randomItemsSurviveTheConsolesDownloads() throws Exception {
    String source = randomTable(new Random(SEED), "id", 1000);
    Files.writeString(directory.resolve("scan"), call("Scan", source).json());
    write(
        "download.js",
        """
        import { readFileSync, writeFileSync } from 'node:fs';
        import { csv, jsonLines } from './export.js';
        const { Items } = JSON.parse(readFileSync('scan', 'utf8'));
        writeFileSync('download.jsonl', jsonLines(Items, false));
        writeFileSync('download.csv', csv(Items, ['id']));
        """);
    Process node = startWithConsoleModules("download.js");
    assertEquals(0, node.waitFor());
    for (String file : List.of("download.jsonl", "download.csv")) {
      String copy = table("id");
      imports(0, copy, directory.resolve(file));
      assertSameItems(source, copy, file);
    }
  }
}
