package dev.partita.itemfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import dev.partita.protocol.encoding.ItemJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonLinesTest {
  /** 30 KB as an item, 1.3 MB as JSON. */
  private static final Item EXPANDING =
      Item.of(
          Map.of(
              "v",
              new AttributeValue.ListValue(
                  Collections.nCopies(
                      10_000, AttributeValue.NumberValue.of(DecimalNumber.parse("1E125"))))));

  @Test
  void aLongLineIsWrittenInSmallPieces() throws IOException {
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int offset, int length) {
            assertTrue(length <= 256 << 10, length + " bytes at once");
            super.write(bytes, offset, length);
          }
        };
    RecordWriter writer = RecordWriter.json();
    writer.item(out, EXPANDING);
    writer.item(out, EXPANDING);
    String line = "{\"Item\":" + new String(ItemJson.encode(EXPANDING), UTF_8) + "}\n";
    assertEquals(line + line, out.toString(UTF_8));
  }

  @Test
  void aFailureWithinALineIsAnIoException() throws IOException {
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();
    assertThrows(IOException.class, () -> RecordWriter.json().item(closed, EXPANDING));
  }
}
