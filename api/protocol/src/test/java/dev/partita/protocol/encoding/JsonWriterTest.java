package dev.partita.protocol.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
  @Test
  void storedTextIsWrittenLikeAString() {
    Random random = new Random(2);
    String[] units = {"a", "a", "a", "a", "a", "a", "!", " ", "é", "\u007f", "€", "\"", "\\", "\n"};
    for (int round = 0; round < 20_000; round++) {
      JsonWriter actual = new JsonWriter(1 + random.nextInt(200)).startObject();
      JsonWriter expected = new JsonWriter(1).startObject();
      int kinds = 1 + random.nextInt(units.length);
      for (int member = 0; member < 3; member++) {
        String text =
            random.ints(random.nextInt(30), 0, kinds).mapToObj(i -> units[i]).collect(joining());
        int offset = random.nextInt(12);
        byte[] source = ("\"".repeat(offset) + text + "\n".repeat(member)).getBytes(UTF_8);
        int length = source.length - offset - member;
        actual.name(source, offset, length).stringAttribute(source, offset, length);
        expected.name(text).startObject().member("S", text).endObject();
      }
      assertArrayEquals(expected.toBytes(), actual.toBytes(), "round " + round);
    }
  }

  @Test
  void textOfSeveralChunksIsComplete() throws IOException {
    Random random = new Random(1);
    for (int lengthMax : new int[] {20, 5_000, 3_000_000}) {
      JsonWriter json = new JsonWriter(16);
      StringJoiner expected = new StringJoiner(",", "[", "]");
      json.startArray();
      while (expected.length() < 7_000_000) {
        String text =
            Character.toString('a' + random.nextInt(26)).repeat(random.nextInt(lengthMax));
        json.value(text + "\né");
        expected.add('"' + text + "\\né\"");
      }
      byte[] bytes = expected.toString().getBytes(UTF_8);
      assertArrayEquals(bytes, json.endArray().toBytes());
      ByteArrayOutputStream drained = new ByteArrayOutputStream();
      json.drainTo(drained);
      assertArrayEquals(bytes, drained.toByteArray());
    }
  }
}
