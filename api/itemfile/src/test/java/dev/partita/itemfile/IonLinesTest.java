package dev.partita.itemfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IonLinesTest {
  private static String line(Item item) throws IOException {
    return new String(Samples.Format.ION.write(List.of(item)), UTF_8);
  }

  @Test
  void stringsBeyondAsciiAreUtf8AndControlCharactersAreEscaped() throws IOException {
    assertEquals(
        "$ion_1_0 {Item:{s:\"é反😀\\\"\\n\\x9b\"}}\n", line(Samples.item("é反😀\"\n\u009b")));
  }

  @Test
  void everyCharacterIsReadBack() throws IOException {
    StringBuilder text = new StringBuilder("😀");
    for (int code = 0; code <= Character.MAX_VALUE; code++) {
      if (!Character.isSurrogate((char) code)) {
        text.append((char) code);
      }
    }
    Item item = Item.of(Map.of("é", new AttributeValue.StringValue(text.toString())));
    assertEquals(List.of(new FileRecord.Put(item)), Samples.Format.ION.read(line(item)));
  }
}
