package dev.partita.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.json.JsonRecord.Inline;
import dev.partita.json.JsonRecord.Name;
import dev.partita.json.JsonRecord.Unknown;
import dev.partita.json.TreeWriter.Layout;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JsonRecordTest {
  private static final JsonFactory JSON = new JsonFactory();

  private record Part(long id, @Nullable Boolean ready, @Unknown Map<String, Object> unknown) {}

  private record Whole(
      String name,
      @Inline Part own,
      List<Part> parts,
      Map<String, Long> sizes,
      @Unknown Map<String, Object> unknown)
      implements JsonRecord {}

  private static Whole read(String json) throws IOException {
    try (JsonParser parser = JSON.createParser(json.replace('\'', '"'))) {
      parser.nextToken();
      return JsonRecord.fromTree(Whole.class, new TreeReader(Nulls.KEEP).readObject(parser));
    }
  }

  private static String write(Whole whole) {
    return new TreeWriter(JSON, Nulls.KEEP, Layout.COMPACT)
        .toText(whole.toTree())
        .replace('"', '\'');
  }

  private static Part part(Random random) {
    Boolean ready = random.nextBoolean() ? null : random.nextBoolean();
    return new Part(random.nextLong() >> random.nextInt(64), ready, Map.of());
  }

  @Test
  void aWrittenRecordIsReadBack() throws IOException {
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < 1_000; round++) {
      Whole whole =
          new Whole(
              "n" + random.nextInt(),
              part(random),
              Stream.generate(() -> part(random)).limit(random.nextInt(3)).toList(),
              random.nextBoolean() ? Map.of() : Map.of("s", random.nextLong()),
              random.nextBoolean() ? Map.of() : Map.of("New", List.of("x")));
      assertEquals(whole, read(write(whole)), "seed " + seed);
    }
  }

  @Test
  void missingMembersHaveDefaultsAndOptionalOnesStayMissing() throws IOException {
    assertEquals("{'Name':'','Id':0,'Parts':[],'Sizes':{}}", write(read("{'Name':null}")));
  }

  @Test
  void unknownMembersArePassedOnAfterTheKnownOnes() throws IOException {
    assertEquals(
        "{'Name':'a','Id':1,'Ready':false,'Parts':[{'Id':2,'B':{}}],'Sizes':{'z':1,'y':2},'A':[1]}",
        write(
            read(
                "{'A':[1],'Sizes':{'z':1,'y':2},'Parts':[{'B':{},'Id':2}],'Ready':false,'Id':1,"
                    + "'Name':'a'}")));
  }

  @Test
  void aMemberOfTheWrongTypeIsAnError() {
    Map.of(
            "{'Name':1}", "Name",
            "{'Id':1.5}", "Id",
            "{'Parts':{}}", "Parts",
            "{'Parts':[null]}", "Parts",
            "{'Parts':[{'Ready':'true'}]}", "Ready",
            "{'Sizes':{'a':'1'}}", "Sizes")
        .forEach((json, name) ->
            assertEquals(
                "malformed response: the member " + name + " has the wrong type",
                assertThrows(IOException.class, () -> read(json)).getMessage()));
  }

  private record Measure(
      @Name("Per") double rate,
      @Nullable Double peak,
      boolean isolated,
      boolean isOpen,
      Instant time,
      @Nullable Object detail)
      implements JsonRecord {}

  @Test
  void readsFractionsTimesAndTrees() throws IOException {
    String json =
        "{'Per':2,'Peak':0.5,'Isolated':true,'Open':true,'Time':'1970-01-01T00:00:01Z','Detail':{'a':[1]}}";
    Measure read = JsonRecord.parse(Measure.class, json.replace('\'', '"'));
    assertEquals(
        new Measure(2, 0.5, true, true, Instant.ofEpochSecond(1), Map.of("a", List.of(1))), read);
    assertEquals(read, JsonRecord.fromTree(Measure.class, read.toTree()));
  }

  @Test
  void malformedInputIsAnError() {
    Map.of(
            "",
            "the body must be a JSON object",
            "[]",
            "the body must be a JSON object",
            "<html>",
            "the body is not JSON",
            "{} {}",
            "the body is not JSON",
            "[".repeat(100_000),
            "the body is not JSON",
            "{}",
            "the member Time has the wrong type",
            "{'Time':'noon'}",
            "the member Time has the wrong type",
            "{'Per':'1'}",
            "the member Per has the wrong type")
        .forEach((json, reason) ->
            assertEquals(
                "malformed response: " + reason,
                assertThrows(
                        IOException.class,
                        () -> JsonRecord.parse(Measure.class, json.replace('\'', '"')))
                    .getMessage()));
  }

  @Test
  void anyTreeIsRejectedOrReadWithTheDeclaredTypes() throws IOException {
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    int accepted = 0;
    for (int round = 0; round < 5_000; round++) {
      Whole whole;
      try {
        whole = JsonRecord.fromTree(Whole.class, object(random));
      } catch (IOException rejected) {
        assertTrue(rejected.getMessage().endsWith("has the wrong type"), "seed " + seed);
        continue;
      }
      accepted++;
      for (Object part : whole.parts()) {
        assertInstanceOf(Part.class, part, "seed " + seed);
      }
      for (Object size : whole.sizes().values()) {
        assertInstanceOf(Long.class, size, "seed " + seed);
      }
      assertEquals(whole, read(write(whole)), "seed " + seed);
    }
    assertTrue(accepted > 500 && accepted < 4_500, "accepted " + accepted);
  }

  private static Map<String, Object> object(Random random) {
    List<String> names = List.of("Name", "Id", "Ready", "Parts", "Sizes", "New");
    return Map.of(names.get(random.nextInt(names.size())), tree(random));
  }

  private static Object tree(Random random) {
    return switch (random.nextInt(6)) {
      case 0 -> "text";
      case 1 -> random.nextInt();
      case 2 -> random.nextDouble();
      case 3 -> random.nextBoolean();
      case 4 -> List.of(tree(random));
      default -> object(random);
    };
  }
}
