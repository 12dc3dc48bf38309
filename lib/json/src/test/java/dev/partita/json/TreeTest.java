package dev.partita.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.json.TreeWriter.Layout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Properties of {@link TreeReader} and {@link TreeWriter} on seeded random trees. */
class TreeTest {
  private static final int ROUNDS = 2_000;
  private static final JsonFactory JSON = new JsonFactory();
  private static final List<String> LETTERS =
      List.of("a", "b", "\"", "\\", "/", "\n", "\0", "\u007f", "é", "\u2028", "😀");

  private final long seed = Long.getLong("partita.seed", 1);
  private final Random random = new Random(seed);

  private String text() {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(4); left > 0; left--) {
      text.append(LETTERS.get(random.nextInt(LETTERS.size())));
    }
    return text.toString();
  }

  private Map<String, Object> object(int depth) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int left = random.nextInt(5); left > 0; left--) {
      object.put(text(), value(depth - 1));
    }
    return object;
  }

  private Object value(int depth) {
    return switch (random.nextInt(depth > 0 ? 9 : 6)) {
      case 0 -> null;
      case 1 -> random.nextBoolean();
      case 2 -> random.nextInt();
      case 3 -> random.nextBoolean() ? random.nextLong(1L << 31, Long.MAX_VALUE) : Long.MIN_VALUE;
      case 4 -> Math.scalb(random.nextGaussian(), random.nextInt(-1_070, 1_000));
      case 5 -> text();
      case 6 -> new ArrayList<>(object(depth).values());
      default -> object(depth);
    };
  }

  private static Object withoutNulls(Object tree) {
    if (tree instanceof Map<?, ?> object) {
      Map<Object, Object> copy = new LinkedHashMap<>(object);
      copy.values().removeIf(Objects::isNull);
      copy.replaceAll((_, value) -> withoutNulls(value));
      return copy;
    }
    return tree instanceof List<?> list
        ? list.stream().filter(Objects::nonNull).map(TreeTest::withoutNulls).toList()
        : tree;
  }

  private static Object read(Nulls nulls, byte[] json) throws IOException {
    try (JsonParser parser = JSON.createParser(json)) {
      return new TreeReader(nulls).readDocument(parser);
    }
  }

  private void assertSameTree(Object expected, Object actual) {
    assertEquals(expected, actual, "seed " + seed);
    assertEquals(expected.toString(), actual.toString(), "the order, seed " + seed);
  }

  @Test
  void aWrittenTreeIsReadBackInEveryLayout() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      Object tree = object(5);
      for (Layout layout : Layout.values()) {
        TreeWriter writer = new TreeWriter(JSON, Nulls.KEEP, layout);
        assertSameTree(tree, read(Nulls.KEEP, writer.toBytes(tree)));
        assertSameTree(tree, read(Nulls.KEEP, writer.toText(tree).getBytes(UTF_8)));
      }
    }
  }

  @Test
  void readerAndWriterOmitTheSameNulls() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      Object tree = object(5);
      byte[] kept = new TreeWriter(JSON, Nulls.KEEP, Layout.COMPACT).toBytes(tree);
      byte[] omitted = new TreeWriter(JSON, Nulls.OMIT, Layout.COMPACT).toBytes(tree);
      assertSameTree(withoutNulls(tree), read(Nulls.OMIT, kept));
      assertSameTree(withoutNulls(tree), read(Nulls.KEEP, omitted));
    }
  }

  @Test
  void aTruncatedObjectIsRejectedAndDamageCausesOnlyAnIoException() {
    TreeWriter writer = new TreeWriter(JSON, Nulls.KEEP, Layout.COMPACT);
    int rejected = 0;
    for (int round = 0; round < ROUNDS; round++) {
      byte[] json = writer.toBytes(object(4));
      byte[] truncated = Arrays.copyOf(json, random.nextInt(1, json.length));
      assertThrows(IOException.class, () -> read(Nulls.KEEP, truncated), "seed " + seed);
      json[random.nextInt(json.length)] = (byte) random.nextInt();
      try {
        read(Nulls.KEEP, json);
      } catch (IOException malformed) {
        rejected++;
      }
    }
    assertTrue(rejected > ROUNDS / 2, rejected + " rejected, seed " + seed);
  }

  @Test
  void aDocumentHasAtMostOneValue() throws IOException {
    assertNull(read(Nulls.KEEP, " ".getBytes(UTF_8)));
    assertThrows(IOException.class, () -> read(Nulls.KEEP, "{} 1".getBytes(UTF_8)));
  }

  @Test
  void theDefaultDepthLimitFitsASmallStack() throws Exception {
    String deepest = "{\"a\":".repeat(1_000) + "1" + "}".repeat(1_000);
    FutureTask<Object> reading = new FutureTask<>(() -> read(Nulls.KEEP, deepest.getBytes(UTF_8)));
    Thread.ofPlatform().stackSize(256 << 10).start(reading);
    assertTrue(reading.get() instanceof Map);
    assertThrows(IOException.class, () -> read(Nulls.KEEP, ("[" + deepest + "]").getBytes(UTF_8)));
  }
}
