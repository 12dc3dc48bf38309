package dev.partita.global.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.change.Version;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WriteBatchTest {
  private final Random random = new Random(Long.getLong("partita.seed", 25));

  private WriteBatch batch() {
    List<VersionedWrite> writes = new ArrayList<>();
    for (int count = 1 + random.nextInt(5); count > 0; count--) {
      byte[] key = new byte[11 + random.nextInt(20)];
      random.nextBytes(key);
      Item item = Item.of(Map.of("a", new AttributeValue.StringValue("x".repeat(count))));
      Version version =
          new Version(random.nextLong(Long.MAX_VALUE), random.nextInt(Version.MEMBER_MAX + 1));
      writes.add(new VersionedWrite(key, version, random.nextBoolean() ? item : null));
    }
    return new WriteBatch(writes, random.nextBoolean());
  }

  private static byte[] packed(WriteBatch batch) {
    return FieldReader.ofRecord(batch.encode(new FieldWriter())).bytes(Messages.FIRST_FIELD);
  }

  @Test
  void batchesSurviveEncoding() throws IOException {
    for (int round = 0; round < 500; round++) {
      WriteBatch sent = batch();
      WriteBatch received = WriteBatch.decode(FieldReader.ofRecord(sent.encode(new FieldWriter())));
      assertEquals(sent.isMetered(), received.isMetered());
      assertEquals(sent.writes().size(), received.writes().size());
      for (int index = 0; index < sent.writes().size(); index++) {
        assertArrayEquals(sent.writes().get(index).key(), received.writes().get(index).key());
        assertEquals(sent.writes().get(index).version(), received.writes().get(index).version());
        assertEquals(sent.writes().get(index).item(), received.writes().get(index).item());
      }
    }
  }

  @Test
  void theLayoutIsFixed() {
    VersionedWrite delete = new VersionedWrite(new byte[] {7}, new Version(0x0102, 0x8001), null);
    assertEquals(
        "0000000000000102" + "8001" + "00000001" + "ffffffff" + "07",
        HexFormat.of().formatHex(packed(new WriteBatch(List.of(delete), true))));
  }

  @Test
  void aDamagedBatchIsRefusedOrReadExactly() {
    int refused = 0;
    for (int round = 0; round < 2_000; round++) {
      byte[] whole = packed(batch());
      whole[random.nextInt(whole.length)] = (byte) random.nextInt();
      byte[] damaged = random.nextBoolean() ? whole : Arrays.copyOf(whole, whole.length - 1);
      byte[] request = new FieldWriter().bytes(Messages.FIRST_FIELD, damaged).toRecord();
      try {
        assertArrayEquals(damaged, packed(WriteBatch.decode(FieldReader.ofRecord(request))));
      } catch (IOException | IllegalArgumentException expected) {
        refused++;
      }
    }
    assertTrue(refused > 900, "refused only " + refused);
  }
}
