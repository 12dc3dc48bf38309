package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.testing.comparison.ComparisonResult;
import dev.partita.testing.comparison.HttpEndpoint;
import dev.partita.testing.comparison.RandomisedComparison;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random operations: the server must return the same responses as the reference model. {@code
 * -Dpartita.rounds=...} sets the number of new seeds.
 */
@Tag("slow")
class RandomisedComparisonTest {
  private static final int OPERATIONS = 1_800;
  private static final long[] SEEDS = {1, 2, 3};
  private static final int REPLAYS_MAX = 60;

  /** How long global indexes and streams may be behind, even on a busy machine. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void theServerAnswersAsTheModel(int replicationGroups, @TempDir Path directory) {
    try (Server server = server(directory, replicationGroups)) {
      for (long seed : SEEDS) {
        compare(server, seed);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void andWithASeedThatNobodyTried(int replicationGroups, @TempDir Path directory) {
    long first = Seeds.ofCommit("RandomisedComparisonTest");
    try (Server server = server(directory, replicationGroups)) {
      for (long seed : Seeds.rounds(first)) {
        compare(server, seed);
      }
    }
  }

  private static Server server(Path directory, int replicationGroups) {
    return Server.start(directory, "--replication-groups", Integer.toString(replicationGroups));
  }

  private static void compare(Server server, long seed) {
    HttpEndpoint endpoint = new HttpEndpoint(server.address(), "key", "secret");
    ComparisonResult result =
        new RandomisedComparison(endpoint, "comparison", REPLAYS_MAX, PATIENCE)
            .run(seed, OPERATIONS);
    assertTrue(result.disagreement().isEmpty(), result::report);
  }
}
