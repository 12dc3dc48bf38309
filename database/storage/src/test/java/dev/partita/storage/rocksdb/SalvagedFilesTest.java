package dev.partita.storage.rocksdb;

import static dev.partita.storage.rocksdb.OpenedStore.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Durability;
import dev.partita.storage.LostRange;
import dev.partita.storage.WriteSet;
import dev.partita.storage.WriteSetVisitor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads stores from their files alone. */
class SalvagedFilesTest {
  private static final int KEYS = 5_000;
  private static final int ROUNDS = 12;

  private final long seed = Long.getLong("partita.seed", 1);
  private final Random random = new Random(seed);
  private final TreeMap<String, String> expected = new TreeMap<>();

  @TempDir Path temporary;
  private Path store;

  /**
   * Overwrites and deletes across several data files and levels. The last round is only in the log.
   */
  @BeforeEach
  void writeAStore() {
    store = temporary.resolve("store");
    for (int start = 0; start < 2; start++) {
      try (OpenedStore opened = new OpenedStore(store, Durability.ASYNC)) {
        for (int round = 0; round < ROUNDS; round++) {
          write(opened);
          if (round < ROUNDS - 1) {
            opened.store.flush();
          }
        }
      }
    }
  }

  private void write(OpenedStore opened) {
    WriteSet writeSet = new WriteSet();
    for (int write = 0; write < KEYS / 5; write++) {
      String key = "key%05d".formatted(random.nextInt(KEYS));
      if (random.nextInt(4) == 0) {
        writeSet.delete(ColumnFamily.ITEMS, bytes(key));
        expected.remove(key);
      } else {
        String value = Long.toString(random.nextLong(), 36).repeat(1 + random.nextInt(20));
        writeSet.put(ColumnFamily.ITEMS, bytes(key), bytes(value));
        expected.put(key, value);
      }
    }
    int first = random.nextInt(KEYS);
    String start = "key%05d".formatted(first);
    String end = "key%05d".formatted(first + KEYS / 50);
    writeSet.deleteRange(ColumnFamily.ITEMS, bytes(start), bytes(end));
    expected.subMap(start, end).clear();
    writeSet.put(ColumnFamily.ITEMS, bytes(start), bytes("returned"));
    expected.put(start, "returned");
    WriteSet other = new WriteSet();
    other.put(ColumnFamily.META, bytes("other"), bytes("family"));
    opened.store.write(writeSet, other);
  }

  /** What was read, and what could not be read. */
  private record Read(TreeMap<String, String> found, List<LostRange> lost, long lostWrites) {}

  private static Read read(SalvagedFiles salvaged) {
    TreeMap<String, String> found = new TreeMap<>();
    List<LostRange> lost = new ArrayList<>();
    salvaged.readFiles(
        ColumnFamily.ITEMS,
        (key, value) -> assertNull(found.put(text(key), text(value))),
        lost::add);
    long lostWrites =
        salvaged.readLog(
            new WriteSetVisitor() {
              @Override
              public void put(ColumnFamily family, byte[] key, byte[] value) {
                if (family == ColumnFamily.ITEMS) {
                  found.put(text(key), text(value));
                }
              }

              @Override
              public void delete(ColumnFamily family, byte[] key) {
                found.remove(text(key));
              }

              @Override
              public void deleteRange(ColumnFamily family, byte[] start, byte[] end) {
                // What it covers must have been left out.
              }
            });
    return new Read(found, lost, lostWrites);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private List<Path> files(String suffix) throws IOException {
    try (Stream<Path> entries = Files.list(store)) {
      return entries
          .filter(path -> path.toString().endsWith(suffix))
          .sorted(Comparator.comparingLong(path -> -path.toFile().length()))
          .toList();
    }
  }

  @Test
  void everythingIsFoundAsItWasLeft() {
    assertEquals(new Read(expected, List.of(), 0), read(SalvagedFiles.find(store)), "seed " + seed);
  }

  @Test
  void withoutItsManifestToo() throws IOException {
    Files.delete(store.resolve("CURRENT"));
    Path manifest = null;
    try (Stream<Path> entries = Files.list(store)) {
      manifest =
          entries.filter(path -> path.toString().contains("MANIFEST")).findAny().orElseThrow();
    }
    byte[] damaged = Files.readAllBytes(manifest);
    damaged[damaged.length / 2] ^= 1;
    Files.write(manifest, damaged);
    SalvagedFiles salvaged = SalvagedFiles.find(store);
    assertTrue(salvaged.isManifestLost());
    assertEquals(expected, read(salvaged).found, "seed " + seed);
  }

  @Test
  void aDamagedDataFileTakesAFewKeysAndSaysWhich() throws IOException {
    Path file = files(".sst").getFirst();
    byte[] damaged = Files.readAllBytes(file);
    damaged[random.nextInt(damaged.length / 2)] ^= 1;
    Files.write(file, damaged);
    Read read = read(SalvagedFiles.find(store));
    LostRange lost = read.lost.getFirst();
    assertEquals(file.toString(), lost.file());
    int different = 0;
    for (int key = 0; key < KEYS; key++) {
      String name = "key%05d".formatted(key);
      Bytes stored = Bytes.wrap(bytes(name));
      if (!Objects.equals(expected.get(name), read.found.get(name))) {
        different++;
        assertTrue(
            lost.range().after().compareTo(stored) <= 0
                && lost.range().before().compareTo(stored) >= 0,
            "seed " + seed + " " + name + " is no part of " + lost);
      }
    }
    assertTrue(different < KEYS / 10, "seed " + seed + ": " + different + " keys differ");
  }

  @Test
  void aDamagedLogTakesTheWriteInWhichTheDamageLies() throws IOException {
    try (OpenedStore opened = new OpenedStore(store, Durability.ASYNC)) {
      for (int write = 0; write < 100; write++) {
        opened.put("new" + write, "value");
        expected.put("new" + write, "value");
      }
    }
    Path log = files(".log").getFirst();
    byte[] damaged = Files.readAllBytes(log);
    int position = new String(damaged, StandardCharsets.ISO_8859_1).indexOf("new50");
    assertTrue(position > 0);
    damaged[position] ^= 1;
    Files.write(log, damaged);
    expected.remove("new50");
    // One item and the position of the log.
    assertEquals(new Read(expected, List.of(), 2), read(SalvagedFiles.find(store)), "seed " + seed);
  }
}
