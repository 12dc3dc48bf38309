package dev.partita.json;

import static dev.partita.json.JsonType.FLAG;
import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;
import static dev.partita.json.JsonType.mapOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.json.TreeWriter.Layout;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordCodecTest {
  private static final JsonFactory JSON = new JsonFactory();

  private record Part(long id, @Nullable Boolean ready, Map<String, Object> unknown) {
    static final RecordCodec<Part> CODEC =
        new RecordCodec<>(json ->
            new Part(
                json.member("Id", NUMBER, Part::id),
                json.optional("Ready", FLAG, Part::ready),
                json.unknown(Part::unknown)));
  }

  private record Whole(
      String name,
      Part own,
      List<Part> parts,
      Map<String, Long> sizes,
      Map<String, Object> unknown) {
    static final RecordCodec<Whole> CODEC =
        new RecordCodec<>(json ->
            new Whole(
                json.member("Name", TEXT, Whole::name),
                json.inline(Part.CODEC, Whole::own),
                json.member("Parts", listOf(Part.CODEC), Whole::parts),
                json.member("Sizes", mapOf(NUMBER), Whole::sizes),
                json.unknown(Whole::unknown)));
  }

  private static Whole read(String json) throws IOException {
    try (JsonParser parser = JSON.createParser(json.replace('\'', '"'))) {
      parser.nextToken();
      return Whole.CODEC.fromTree(new TreeReader(Nulls.KEEP).readObject(parser));
    }
  }

  private static String write(Whole whole) {
    return new TreeWriter(JSON, Nulls.KEEP, Layout.COMPACT)
        .toText(Whole.CODEC.toTree(whole))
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
}
