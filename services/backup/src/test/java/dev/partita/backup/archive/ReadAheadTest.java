package dev.partita.backup.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.MemoryStore;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
  private final MemoryStore store = new MemoryStore();
  private final ArchiveFiles files = new ArchiveFiles(store, "01796115600250-5f0c11ab");

  private static byte[] key(int number) {
    return ByteBuffer.allocate(8).putInt(0).putInt(number).array();
  }

  private List<String> put(Random random, int... lengths) {
    List<String> keys = new ArrayList<>();
    for (int length : lengths) {
      byte[] content = new byte[length];
      random.nextBytes(content);
      keys.add("file" + keys.size());
      store.objects.put(keys.getLast(), content);
    }
    return keys;
  }

  @Test
  void returnsEveryByteWithinItsMemory() throws IOException {
    Random random = new Random(1);
    // 128 KiB is the smallest chunk, and 5 MiB exceeds the largest.
    List<String> keys = put(random, 128 << 10, 0, 5 << 20, 1, 256 << 10, 4_300_000, 4_300_000, 7);
    for (long memory : new long[] {0, 700_000, 8 << 20, 16 << 20}) {
      ReadAhead reader = new ReadAhead(files, keys, memory);
      long consumed = store.bytesRead.get();
      for (String key : keys) {
        assertTrue(reader.nextFile());
        assertEquals(key, reader.key());
        byte[] content = store.objects.get(key);
        for (int offset = 0; offset <= content.length; ) {
          assertTrue(store.bytesRead.get() - consumed <= Math.max(memory, 256 << 10));
          int length = random.nextInt(1, 300_000);
          byte[] read = reader.read(length);
          assertArrayEquals(
              Arrays.copyOfRange(content, offset, Math.min(content.length, offset + length)), read);
          offset += length;
          consumed += read.length;
        }
      }
      assertFalse(reader.nextFile());
    }
  }

  @Test
  void readsLittleAheadInALocalStore() throws IOException {
    List<String> keys = put(new Random(3), 4 << 20, 4 << 20);
    MemoryStore local =
        new MemoryStore() {
          @Override
          public boolean isLocal() {
            return true;
          }
        };
    local.objects.putAll(store.objects);
    ReadAhead reader =
        new ReadAhead(new ArchiveFiles(local, files.id()), keys, MergedRows.MEMORY_BYTES);
    assertTrue(reader.nextFile());
    assertTrue(local.bytesRead.get() <= 1 << 20);
    assertArrayEquals(local.objects.get("file0"), reader.read(5 << 20));
  }

  @Test
  void fetchesTheNextFilesWhileOneIsReadAndFailsInOrder() throws IOException {
    List<String> keys = put(new Random(2), 4 << 20, 4 << 20, 4 << 20, 4 << 20);
    store.objects.remove("file2");
    ReadAhead reader = new ReadAhead(files, keys, MergedRows.MEMORY_BYTES);
    assertTrue(reader.nextFile());
    while (store.requests.size() < 3) {
      LockSupport.parkNanos(1_000_000);
    }
    assertEquals(
        List.of("GET file0", "GET file1", "GET file2"), store.requests.stream().sorted().toList());
    assertTrue(reader.nextFile());
    assertEquals(
        "archive file file2 is missing",
        assertThrows(PermanentFailure.class, reader::nextFile).getMessage());
  }

  @Test
  void resumesAfterAKeyWithoutReadingTheFilesBefore() throws IOException {
    Item item = Item.of(Map.of("v", new AttributeValue.StringValue("x")));
    RunWriter writer = new RunWriter(files);
    // Three changes of each key and four rows in a file, so that keys span files.
    for (int row = 0; row < 768; row++) {
      writer.add(new Row(key(row / 3), 1 + row % 3, true, null, item));
      if (row % 4 == 3) {
        writer.flush();
      }
    }
    List<Run> runs = List.of(writer.flush());
    for (int after = 247; after < 256; after++) {
      store.requests.clear();
      Rows rows = new MergedRows(files, List.of(), runs, key(after), 0);
      for (int row = 3 * (after + 1); row < 768; row++) {
        Row read = rows.next();
        assertArrayEquals(key(row / 3), read.key());
        assertEquals(1 + row % 3, read.time());
      }
      assertNull(rows.next());
      assertTrue(store.requests.size() <= 16, store.requests.toString());
    }
  }
}
