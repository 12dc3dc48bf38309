package dev.partita.storage.rocksdb;

import static dev.partita.storage.rocksdb.OpenedStore.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.WriteSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TombstoneRunsTest {
  private static final int DELETED = 20_000;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"FORWARD, q, '', z", "FORWARD, '', r, a", "BACKWARD, '', r, a", "BACKWARD, q, '', z"})
  void readsRemoveTheTombstonesThatTheyCross(
      Direction direction, String start, String end, String live) throws Exception {
    try (OpenedStore opened = new OpenedStore(directory)) {
      opened.put("a", "before");
      opened.put("z", "behind");
      WriteSet deletions = new WriteSet();
      for (int number = 0; number < DELETED; number++) {
        deletions.delete(ColumnFamily.ITEMS, bytes("q" + number));
      }
      opened.store.write(deletions, new WriteSet());
      opened.store.flush();
      assertTrue(fileBytes() > DELETED);

      for (int reads = 0; fileBytes() > DELETED; reads++) {
        assertTrue(reads < 3_000, "the tombstones remain");
        List<String> keys = new ArrayList<>();
        try (Cursor cursor =
            opened.store.cursor(ColumnFamily.ITEMS, bytes(start), bytes(end), direction)) {
          for (; cursor.isValid(); cursor.next()) {
            keys.add(new String(cursor.key(), UTF_8));
          }
        }
        assertEquals(List.of(live), keys);
        Thread.sleep(20);
      }
      assertEquals("before", opened.get("a"));
      assertEquals("behind", opened.get("z"));
    }
  }

  private long fileBytes() throws IOException {
    return DeletedRangesTest.fileBytes(directory);
  }
}
