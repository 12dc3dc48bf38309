package dev.partita.vector.lucene;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.index.VectorSchema;
import dev.partita.model.Item;
import dev.partita.model.api.DistanceFunction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GraphFilesTest {
  private static final VectorSchema SCHEMA =
      new VectorSchema("v", 2, DistanceFunction.EUCLIDEAN, List.of());

  @TempDir Path directory;
  private final AtomicLong spareBytes = new AtomicLong(Long.MAX_VALUE);
  private final Random random = new Random(1);

  private GraphFiles open() throws IOException {
    return new GraphFiles(
        directory,
        SCHEMA,
        GraphBudget.of(16 << 20, 16 << 20, 1, spareBytes::get, () -> {}),
        new RecallPolicy(40, 0));
  }

  private void addSegment(GraphFiles files, int rows) throws IOException {
    GraphChanges changes = files.changes();
    for (int row = 0; row < rows; row++) {
      float[] vector = {random.nextFloat(), random.nextFloat()};
      changes.put(
          ByteBuffer.allocate(16).putLong(8, random.nextLong()).array(),
          Item.of(Map.of("v", VectorSchema.pack(vector))),
          null);
      if (row % 32 == 31) {
        changes.apply();
        changes = files.changes();
      }
    }
    changes.apply();
    files.commit();
    files.publish();
  }

  private List<Path> files(String suffix) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  @Test
  void damagedCountsAreNotParsed() throws IOException {
    try (GraphFiles files = open()) {
      addSegment(files, 1_000);
    }
    Path metadata = files(".vem").getFirst();
    byte[] intact = Files.readAllBytes(metadata);
    for (int offset = 0; offset + 5 <= intact.length; offset++) {
      byte[] damaged = intact.clone();
      ByteBuffer.wrap(damaged).put(offset, new byte[] {-2, -1, -1, -1, 7});
      Files.write(metadata, damaged);
      IOException failure = assertThrows(IOException.class, this::open);
      assertTrue(GraphFiles.isDamage(failure), failure.toString());
    }
    Files.write(metadata, intact);
    Path partial = Files.write(directory.resolve("_9.vec"), new byte[100]);
    open().close();
    assertFalse(Files.exists(partial));
  }

  @Test
  void mergesWaitForDiskSpace() throws Exception {
    spareBytes.set(0);
    try (GraphFiles files = open()) {
      for (int segment = 0; segment < 12; segment++) {
        addSegment(files, 10);
        files.consolidate();
      }
      assertTrue(files.consolidate());
      assertEquals(12, files(".vec").size());

      spareBytes.set(1 << 20);
      while (files.consolidate()) {
        Thread.sleep(10);
        files.publish();
      }
      files.commit();
      assertTrue(files(".vec").size() <= 2);
    }
  }
}
