package dev.partita.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.store.MemoryStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgressWriterTest {
  private final MemoryStore store = new MemoryStore();
  private final ProgressFile file = new ProgressFile(store, "database");
  private final ProgressWriter writer = new ProgressWriter(file);
  private final Map<String, ProgressFile.Entry> entries = new HashMap<>();

  private void advanceAll(long closed) {
    for (int number = 0; number < 200; number++) {
      entries.put("id" + number, new ProgressFile.Entry("copy", closed, List.of()));
    }
  }

  /** A copy of the bucket may combine objects of different times. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void readersGetTheLastEntriesAndNoPairOfObjectsInventsOne(long seed) throws IOException {
    Random random = new Random(seed);
    Set<Map.Entry<String, ProgressFile.Entry>> written = new HashSet<>();
    List<byte[]> recents = new ArrayList<>();
    advanceAll(1);
    for (int round = 2; round < 200; round++) {
      int owner = random.nextInt(3);
      for (int number = owner; number < 200; number += 3) {
        change("id" + number, round, random.nextInt(100));
      }
      entries.forEach((id, entry) -> written.add(Map.entry(id, entry)));
      writer.write(entries, round * 2_000L);

      assertTrue(file.read().entrySet().containsAll(entries.entrySet()));
      assertTrue(written.containsAll(file.read().entrySet()));
      byte[] recent = store.objects.get(file.recentKey());
      if (recent != null) {
        recents.add(recent);
        store.objects.put(file.recentKey(), recents.get(random.nextInt(recents.size())));
        assertTrue(written.containsAll(file.read().entrySet()));
        store.objects.put(file.recentKey(), recent);
      }
    }
    assertTrue(recents.size() > 50);
  }

  private void change(String id, long round, int dice) {
    ProgressFile.Entry present = entries.get(id);
    if (dice == 0) {
      entries.remove(id);
    } else if (dice == 1 || present == null) {
      entries.put(id, new ProgressFile.Entry("copy" + round, round, List.of()));
    } else if (dice > 2) {
      entries.put(id, new ProgressFile.Entry(present.copy(), round, present.skews()));
    }
  }

  @Test
  void damagedRecentProgressIsReportedAndTheFullObjectCounts() throws IOException {
    advanceAll(1);
    writer.write(entries, 0);
    Map<String, ProgressFile.Entry> full = Map.copyOf(entries);
    advanceAll(2);
    writer.write(entries, 1);
    store.objects.get(file.recentKey())[30] ^= 1;

    List<String> problems = new ArrayList<>();
    assertEquals(full, file.read(problems::add));
    assertTrue(problems.getFirst().contains("progress/database.recent is corrupt"));

    writer.write(Map.of(), 2);
    assertEquals(Map.of(), store.objects);
  }
}
