package dev.partita.replication.ratis.integrity;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class SegmentRecordsTest {
  private static final int ZEROS = 4096;

  private final Random random = new Random(7);

  /** The first bytes of a log file, with records of so many bytes. */
  private byte[] log(int... lengths) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    log.writeBytes("RaftLog1".getBytes(US_ASCII));
    for (int length : lengths) {
      byte[] record = new byte[2 + length];
      random.nextBytes(record);
      record[0] = (byte) ((length & 0x7f) | 0x80);
      record[1] = (byte) (length >> 7);
      CRC32C checksum = new CRC32C();
      checksum.update(record);
      log.writeBytes(record);
      log.writeBytes(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
    }
    return log.toByteArray();
  }

  /** What recovery keeps; a damaged segment is left unchanged. */
  private static byte[] cut(byte[] log) {
    SegmentRecords records = new SegmentRecords(log);
    while (records.next() != null) {}
    return records.isRestDamaged() ? log : Arrays.copyOf(log, records.position());
  }

  @Test
  void whatWasBeingWrittenIsCutOffWhereverItEnds() {
    byte[] whole = log(200, 3000, 150);
    byte[] longer = Arrays.copyOf(whole, whole.length + ZEROS);
    assertArrayEquals(whole, cut(longer), "Ratis fails on padding after a large entry");
    int last = whole.length - 156;
    for (int written = last + 1; written < whole.length; written += 7) {
      byte[] torn = Arrays.copyOf(Arrays.copyOf(whole, written), longer.length);
      assertEquals(last, cut(torn).length, "written up to " + written);
    }
  }

  @Test
  void aSectorThatIsMissingInTheMiddleIsATornWriteToo() {
    byte[] log = log(200, 3000);
    Arrays.fill(log, 1024, 1536, (byte) 0);
    assertEquals(8 + 206, cut(log).length);
  }

  /** Others count on it: whoever opens the log must hear of it. */
  @Test
  void aFlippedBitIsLeftForAllToSee() {
    byte[] log = Arrays.copyOf(log(200, 3000, 150), 8192);
    for (int position = 8; position < 8 + 206 + 3006 + 156; position++) {
      for (int bit = 0; bit < 8; bit++) {
        byte[] damaged = log.clone();
        damaged[position] ^= (byte) (1 << bit);
        assertEquals(damaged.length, cut(damaged).length, "bit " + bit + " at " + position);
      }
    }
  }

  @Test
  void randomDamageNeverYieldsARecordThatWasNotWritten() {
    for (int round = 0; round < 5_000; round++) {
      byte[] log = log(random.ints(4, 128, 900).toArray());
      byte[] damaged = Arrays.copyOf(log, 1 + random.nextInt(log.length + 600));
      int from = random.nextInt(damaged.length);
      Arrays.fill(
          damaged,
          from,
          Math.min(damaged.length, from + random.nextInt(20)),
          (byte) random.nextInt());
      byte[] kept = cut(damaged);
      assertTrue(
          Arrays.equals(kept, damaged) || Arrays.equals(kept, Arrays.copyOf(log, kept.length)),
          "round " + round);
    }
  }
}
