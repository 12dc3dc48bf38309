package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DiskSpace;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class SpaceUpkeepTest {
  private static final long MIB = 1 << 20;
  private static final LevelShape LARGEST = LevelShape.largest(32 * MIB, 256 * MIB);

  private static DiskSpace disk(long freeBytes) {
    return new DiskSpace(() -> freeBytes, 64 * MIB, Clock.SYSTEM);
  }

  private static LevelShape shape(long freeBytes, boolean isFull) {
    return LARGEST.within(LevelShape.roomBytes(disk(freeBytes)), isFull);
  }

  @Test
  void level0AndItsBaseLevelFitInTheFreeSpace() {
    assertEquals(LARGEST, shape(10_000 * MIB, /* isFull= */ false));
    for (long free = 64 * MIB; free < 10_000 * MIB; free += free / 10) {
      LevelShape shape = shape(free, /* isFull= */ false);
      long bytes =
          shape.stopFiles() * shape.bufferBytes() + shape.baseLevelBytes(ColumnFamily.ITEMS);
      assertTrue(bytes <= free - 32 * MIB, shape::toString);
      assertTrue(shape.slowdownFiles() > shape.level0Files(ColumnFamily.ITEMS), shape::toString);
    }
  }

  @Test
  void deletionsDoNotWaitForLevel0OnAFullDisk() {
    assertEquals(LARGEST.stopFiles(), shape(0, /* isFull= */ true).stopFiles());
  }

  @Test
  void aCompactionWaitsUntilItFitsBesideTheOthersOrRunsAlone() throws Exception {
    RocksDbLibrary.load();
    CompactionSpace space = new CompactionSpace(disk(100 * MIB));
    try (CompactionSpace.Listener first = space.new Listener();
        CompactionSpace.Listener second = space.new Listener()) {
      space.begin(first, 1, 30 * MIB);
      space.begin(second, 1, 30 * MIB);
      FutureTask<Boolean> large = beginDelayed(space, second, 2, 500 * MIB);
      space.end(second, 1);
      first.cancel();
      assertTrue(large.get());
    }
  }

  /** It keeps all files of its column family from being deleted, also those that others rewrite. */
  @Test
  void noCompactionOvertakesOneThatWaits() throws Exception {
    RocksDbLibrary.load();
    CompactionSpace space = new CompactionSpace(disk(100 * MIB));
    try (CompactionSpace.Listener store = space.new Listener()) {
      space.begin(store, 1, 30 * MIB);
      FutureTask<Boolean> large = beginDelayed(space, store, 2, 500 * MIB);
      FutureTask<Boolean> small = beginDelayed(space, store, 3, MIB);
      space.end(store, 1);
      assertTrue(large.get());
      assertFalse(small.isDone());
      space.end(store, 2);
      assertTrue(small.get());
    }
  }

  private static FutureTask<Boolean> beginDelayed(
      CompactionSpace space, CompactionSpace.Listener store, int jobId, long bytes) {
    FutureTask<Boolean> begun =
        new FutureTask<>(() -> {
          space.begin(store, jobId, bytes);
          return true;
        });
    Thread thread = Thread.ofPlatform().daemon(true).start(begun);
    while (thread.getState() != Thread.State.TIMED_WAITING && !begun.isDone()) {
      Thread.yield();
    }
    assertFalse(begun.isDone());
    return begun;
  }
}
