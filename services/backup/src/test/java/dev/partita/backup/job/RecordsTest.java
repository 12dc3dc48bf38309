package dev.partita.backup.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.engine.MemoryEngine;
import dev.partita.engine.system.SystemTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordsTest {
  record Sample(String id, String failure, long count) {}

  @Test
  void recordsKeepTheReleasedBytes() throws IOException {
    try (MemoryEngine memory = new MemoryEngine()) {
      SystemTable table =
          new SystemTable(memory.engine(), memory.node.catalog(), memory.controlPlane);
      while (!table.isReady()) {
        memory.node.scheduler.advance(Duration.ZERO);
      }
      // Other spacing than the codec writes: the comparison must be on the stored bytes.
      byte[] stored = "{\"id\": \"a\", \"count\": 1}".getBytes(UTF_8);
      table.replace("sample", new SystemTable.Kept("a", stored), 0, null).join();
      Records<Sample> records = new Records<>(table, "sample", Sample.class, _ -> 0);

      records.update("a", present -> new Sample(present.id, null, present.count + 1));
      records.insert("b", new Sample("b", "full", 0));
      assertThrows(IOException.class, () -> records.update("c", present -> present));

      assertNull(records.find("c"));
      assertEquals(
          List.of(
              "a={\"id\":\"a\",\"count\":2}", "b={\"id\":\"b\",\"failure\":\"full\",\"count\":0}"),
          table.stream("sample", " ", "~")
              .map(kept -> kept.key() + "=" + new String(kept.content(), UTF_8))
              .toList());
    }
  }
}
