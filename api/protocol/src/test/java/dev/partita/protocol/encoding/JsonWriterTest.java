package dev.partita.protocol.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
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
