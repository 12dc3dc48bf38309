package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogPaddingTest {
  private static final String SMALL = "v".repeat(3_000);
  private static final int WRITES = 200;

  @TempDir Path store;
  @TempDir Path killed;

  private long logBytes() throws IOException {
    return Files.size(LogFileCheck.logs(store, 0).getLast());
  }

  @Test
  void smallWritesRarelyChangeTheSizeOfTheLogAndSurviveAKill() throws IOException {
    Set<Long> sizes = new HashSet<>();
    try (OpenedStore opened = new OpenedStore(store)) {
      for (int write = 0; write < WRITES; write++) {
        opened.put("key" + write, SMALL);
        sizes.add(logBytes());
      }
      RocksDbStoreTest.copy(store, killed);
    }

    // The write that uses up the zeros may extend the log too.
    int steps = Math.ceilDiv(WRITES * SMALL.length(), LogPadding.STEP_BYTES);
    assertTrue(sizes.size() < 2 * steps, sizes::toString);
    try (OpenedStore opened = new OpenedStore(killed)) {
      for (int write = 0; write < WRITES; write++) {
        assertEquals(SMALL, opened.get("key" + write));
      }
    }
  }

  @Test
  void largeWritesGetNoZeros() throws IOException {
    try (OpenedStore opened = new OpenedStore(store)) {
      opened.put("key", "v".repeat(LogPadding.WRITE_BYTES_MAX));
      assertTrue(logBytes() < 2 * LogPadding.WRITE_BYTES_MAX);
    }
  }

  @Test
  void writesWithoutASyncGetNoZeros() throws IOException {
    try (OpenedStore opened = new OpenedStore(store, Durability.ASYNC)) {
      opened.put("key", SMALL);
      assertTrue(logBytes() < 2L * SMALL.length());
    }
  }
}
