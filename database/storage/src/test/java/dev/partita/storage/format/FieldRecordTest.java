package dev.partita.storage.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.InvariantBrokenException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class FieldRecordTest {

  @Test
  void readsWhatWasWrittenAndSkipsTheRest() {
    byte[] record =
        new FieldWriter()
            .integer(1, -1)
            .integer(2, Long.MAX_VALUE)
            .text(3, "größe")
            .bytes(4, new byte[] {0, -1})
            .nested(5, new FieldWriter().text(1, "a"))
            .nested(5, new FieldWriter().text(1, "b"))
            .text(900, "of a later version")
            .toRecord();
    FieldReader fields = FieldReader.ofRecord(record);
    assertEquals(-1, fields.integer(1, 0));
    assertEquals(Long.MAX_VALUE, fields.integer(2, 0));
    assertEquals("größe", fields.text(3));
    assertArrayEquals(new byte[] {0, -1}, fields.bytes(4));
    assertEquals(List.of("a", "b"), fields.nested(5).stream().map(n -> n.text(1)).toList());
    assertTrue(fields.has(900));
    assertFalse(fields.has(6));
    assertEquals(17, fields.integer(6, 17));
  }

  @Test
  void writesTheDocumentedBytes() {
    byte[] record =
        new FieldWriter()
            .integer(1, 0)
            .integer(2, 300)
            .integer(900, -1)
            .nested(5, new FieldWriter().text(1, "a"))
            .bytes(6, new byte[0])
            .toRecord();
    int end = record.length - Integer.BYTES;
    assertEquals(
        "01" + "010100" + "0202ac02" + "84070affffffffffffffffff01" + "0503010161" + "0600",
        HexFormat.of().formatHex(record, 0, end));
    CRC32C checksum = new CRC32C();
    checksum.update(record, 0, end);
    assertEquals((int) checksum.getValue(), ByteBuffer.wrap(record).getInt(end));
  }

  @Test
  void theBufferGrowsAtEveryLength() {
    Random random = new Random(1);
    for (int length = 0; length < 600; length++) {
      byte[] value = new byte[length];
      random.nextBytes(value);
      FieldWriter inner = new FieldWriter().bytes(1, value).integer(Integer.MAX_VALUE, -1);
      FieldReader read =
          FieldReader.ofRecord(new FieldWriter().nested(2, inner).toRecord()).nested(2).getFirst();
      assertArrayEquals(value, read.bytes(1));
      assertEquals(-1, read.integer(Integer.MAX_VALUE, 0));
    }
  }

  @Test
  void anyFlippedBitIsFound() {
    byte[] record = new FieldWriter().integer(1, 300).text(2, "text").toRecord();
    for (int bit = 0; bit < record.length * 8; bit++) {
      byte[] damaged = record.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      assertThrows(InvariantBrokenException.class, () -> FieldReader.ofRecord(damaged));
    }
  }
}
