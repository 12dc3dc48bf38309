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
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rows lie in tight clusters, and are much easier queries than the points between them. */
class SampledRecallTest {
  private static final int DIMENSIONS = 64;
  private static final int CLUSTERS = 200;
  private static final int TOP_K = 10;
  private static final VectorSchema SCHEMA =
      new VectorSchema("v", DIMENSIONS, DistanceFunction.EUCLIDEAN, List.of());
  private static final Random RANDOM = new Random(1);
  private static final List<float[]> CENTRES =
      IntStream.range(0, CLUSTERS).mapToObj(_ -> far(RANDOM)).toList();
  private static final List<float[]> ROWS =
      IntStream.range(0, 6_000).mapToObj(_ -> near(RANDOM)).toList();

  @TempDir static Path directory;
  private final Random random = new Random(2);

  private static float[] far(Random random) {
    return around(new float[DIMENSIONS], 1, random);
  }

  private static float[] near(Random random) {
    return around(CENTRES.get(random.nextInt(CLUSTERS)), 0.2, random);
  }

  private static float[] around(float[] centre, double deviation, Random random) {
    float[] vector = new float[DIMENSIONS];
    for (int i = 0; i < DIMENSIONS; i++) {
      vector[i] = (float) random.nextGaussian(centre[i], deviation);
    }
    return vector;
  }

  private static GraphFiles open(double target) throws IOException {
    GraphBudget budget = GraphBudget.of(16 << 20, 16 << 20, 1, () -> Long.MAX_VALUE, () -> {});
    GraphFiles files = new GraphFiles(directory, SCHEMA, budget, new RecallPolicy(20, target));
    while (files.measureRecall()) {
      // Each call runs one query.
    }
    return files;
  }

  @BeforeAll
  static void build() throws IOException {
    try (GraphFiles files = open(0)) {
      for (int row = 0; row < ROWS.size(); row++) {
        GraphChanges changes = files.changes();
        changes.put(
            ByteBuffer.allocate(16).putInt(12, row).array(),
            Item.of(Map.of("v", VectorSchema.pack(ROWS.get(row)))),
            null);
        changes.apply();
      }
      files.commit();
    }
  }

  /** Searches, and returns the true recall. */
  private double search(GraphFiles files, int count, boolean isFar, boolean isSampled)
      throws IOException {
    int hits = 0;
    for (int i = 0; i < count; i++) {
      float[] query = isFar ? far(random) : near(random);
      assertFalse(isSampled && files.sampleRecall());
      Set<Integer> nearest = nearest(query);
      try (GraphView view = files.view()) {
        GraphSearch search = view.search(query, null, RowFilter.ALL, TOP_K);
        for (Candidate found : search.nearest(TOP_K + view.extraCandidates(), 0).candidates()) {
          hits += nearest.contains(ByteBuffer.wrap(found.key()).getInt(12)) ? 1 : 0;
        }
      }
      assertTrue(!isSampled || files.sampleRecall());
    }
    return (double) hits / (count * TOP_K);
  }

  private static Set<Integer> nearest(float[] query) {
    double[] distances =
        ROWS.stream().mapToDouble(new Scores(SCHEMA.distance(), query)::of).toArray();
    return IntStream.range(0, distances.length)
        .boxed()
        .sorted(Comparator.comparingDouble(row -> distances[row]))
        .limit(TOP_K)
        .collect(Collectors.toSet());
  }

  @Test
  void theReportedRecallIsThatOfTheSearches() throws IOException {
    try (GraphFiles files = open(0)) {
      double ofRows = files.recall().orElseThrow();

      double actual = search(files, 100, /* isFar= */ true, /* isSampled= */ true);

      assertTrue(actual < ofRows - 0.1, actual + " against " + ofRows);
      assertEquals(actual, files.recall().orElseThrow(), 0.03);
    }
  }

  @Test
  void beamsWidenUntilTheSearchesReachTheTarget() throws IOException {
    try (GraphFiles files = open(0.97)) {
      double before = search(files, 100, /* isFar= */ true, /* isSampled= */ false);
      search(files, 100, /* isFar= */ true, /* isSampled= */ true);
      double after = search(files, 100, /* isFar= */ true, /* isSampled= */ false);

      assertTrue(before < 0.9 && after >= 0.95, before + ", then " + after);
      assertEquals(after, files.recall().orElseThrow(), 0.03);
    }
  }

  @Test
  void aFewSearchesChangeNothingAndOldOnesFade() throws IOException {
    try (GraphFiles files = open(0)) {
      double ofRows = files.recall().orElseThrow();
      search(files, 15, /* isFar= */ true, /* isSampled= */ true);
      assertEquals(ofRows, files.recall().orElseThrow());

      search(files, 100, /* isFar= */ true, /* isSampled= */ true);
      search(files, 400, /* isFar= */ false, /* isSampled= */ true);
      assertEquals(ofRows, files.recall().orElseThrow(), 0.03);
    }
  }
}
