package dev.partita.vector.lucene;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.index.VectorSchema;
import dev.partita.model.Item;
import dev.partita.model.api.DistanceFunction;
import dev.partita.vector.row.RowFilter;
import dev.partita.vector.row.Scores;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gaussian vectors have no structure that a graph could use, so narrow walks miss much. */
class RecallTest {
  private static final int DIMENSIONS = 64;
  private static final int QUERIES = 100;
  private static final int TOP_K = 10;
  private static final VectorSchema SCHEMA =
      new VectorSchema("v", DIMENSIONS, DistanceFunction.EUCLIDEAN, List.of());
  private static final List<float[]> ROWS = vectors(1, 4_000);
  private static final RecallPolicy NARROW = new RecallPolicy(10, 0.97);

  @TempDir static Path directory;

  private static List<float[]> vectors(long seed, int count) {
    Random random = new Random(seed);
    return Stream.generate(
            () -> {
              float[] vector = new float[DIMENSIONS];
              for (int i = 0; i < DIMENSIONS; i++) {
                vector[i] = (float) random.nextGaussian();
              }
              return vector;
            })
        .limit(count)
        .toList();
  }

  private static GraphFiles open(Path directory, RecallPolicy policy) throws IOException {
    GraphBudget budget = GraphBudget.of(16 << 20, 16 << 20, 1, () -> Long.MAX_VALUE, () -> {});
    return new GraphFiles(directory, SCHEMA, budget, policy);
  }

  @BeforeAll
  static void build() throws IOException {
    try (GraphFiles files = open(directory, new RecallPolicy(40, 0))) {
      add(files, 0, ROWS.size());
      files.commit();
    }
  }

  private static void add(GraphFiles files, int from, int to) throws IOException {
    for (int row = from; row < to; row++) {
      GraphChanges changes = files.changes();
      changes.put(
          ByteBuffer.allocate(16).putInt(12, row).array(),
          Item.of(Map.of("v", VectorSchema.pack(ROWS.get(row)))),
          null);
      changes.apply();
    }
    files.publish();
  }

  private static void measure(GraphFiles files) throws IOException {
    while (files.measureRecall()) {
      // Each call runs one query.
    }
  }

  /**
   * Returns the recall for queries that are not in the graph, which the measured one must match.
   */
  private static double recall(RecallPolicy policy) throws IOException {
    try (GraphFiles files = open(directory, policy)) {
      assertEquals(OptionalDouble.empty(), files.recall());
      measure(files);
      double recall = recall(files);
      // A hidden row also takes its links away, so the measurement tends to be too low.
      assertEquals(recall - 0.04, files.recall().orElseThrow(), 0.06);
      return recall;
    }
  }

  private static double recall(GraphFiles files) throws IOException {
    try (GraphView view = files.view()) {
      int hits = 0;
      for (float[] query : vectors(2, QUERIES)) {
        Set<Integer> nearest = nearest(query);
        GraphSearch search = view.search(query, null, RowFilter.ALL, TOP_K);
        for (Candidate found : search.nearest(TOP_K + view.extraCandidates(), 0).candidates()) {
          hits += nearest.contains(ByteBuffer.wrap(found.key()).getInt(12)) ? 1 : 0;
        }
      }
      return (double) hits / (QUERIES * TOP_K);
    }
  }

  private static Set<Integer> nearest(float[] query) {
    Scores scores = new Scores(SCHEMA.distance(), query);
    double[] distances = ROWS.stream().mapToDouble(scores::of).toArray();
    return IntStream.range(0, distances.length)
        .boxed()
        .sorted(Comparator.comparingDouble(row -> distances[row]))
        .limit(TOP_K)
        .collect(Collectors.toSet());
  }

  @Test
  void byDefaultWalksAreWidenedUntilTheyReachTheTarget() throws IOException {
    double recall = recall(RecallPolicy.of(0, OptionalDouble.empty()));
    assertTrue(recall >= 0.95, () -> "recall " + recall);
  }

  @Test
  void aNumberOfCandidatesIsKeptAndItsRecallMeasured() throws IOException {
    double recall = recall(RecallPolicy.of(10, OptionalDouble.empty()));
    assertTrue(recall < 0.8, () -> "recall " + recall);
  }

  @Test
  void aTargetThatWalksCannotReachLeadsToAScan() throws IOException {
    assertEquals(1, recall(RecallPolicy.of(10, OptionalDouble.of(0.999))));
  }

  @Test
  void anUnmeasuredGraphIsSearchedWidely() throws IOException {
    try (GraphFiles files = open(directory, NARROW)) {
      assertEquals(1, recall(files), 0.05);
    }
  }

  @Test
  void aGraphThatOutgrowsItsMeasurementKeepsItsRecallButReportsNone(@TempDir Path path)
      throws IOException {
    try (GraphFiles files = open(path, NARROW)) {
      add(files, 0, 300);
      measure(files);
      assertTrue(files.recall().isPresent());
      add(files, 300, ROWS.size());
      assertEquals(1, recall(files), 0.05);
      assertEquals(OptionalDouble.empty(), files.recall());
    }
  }

  @Test
  void measurementsSurviveARestartWithTheSameSettings(@TempDir Path path) throws IOException {
    OptionalDouble measured;
    double actual;
    RecallPolicy policy = new RecallPolicy(10, 0.9);
    try (GraphFiles files = open(path, policy)) {
      add(files, 0, ROWS.size());
      files.commit();
      measure(files);
      files.commit();
      measured = files.recall();
      actual = recall(files);
    }
    try (GraphFiles files = open(path, policy)) {
      assertEquals(actual, recall(files));
      assertEquals(measured, files.recall());
      assertFalse(files.measureRecall());
    }
    try (GraphFiles files = open(path, NARROW)) {
      assertEquals(OptionalDouble.empty(), files.recall());
      assertTrue(files.measureRecall());
    }
  }
}
