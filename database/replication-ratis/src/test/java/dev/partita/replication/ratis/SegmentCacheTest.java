package dev.partita.replication.ratis;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SegmentCacheTest {
  private static final LogBudget SMALL_SEGMENTS =
      new LogBudget(1, 5 << 20, 1 << 30, Duration.ofHours(1), 1 << 30);

  private static long cachedSegments(TestReplica replica) {
    Object cache =
        SegmentCache.read(replica.log.leadership().member().division.getRaftLog(), "cache");
    try {
      Method count = cache.getClass().getDeclaredMethod("getCachedSegmentNum");
      count.setAccessible(true);
      return ((Number) count.invoke(cache)).longValue();
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("failed to count the cached segments", missing);
    }
  }

  @Test
  void aReplicaThatRejoinsDoesNotKeepTheReplayedSegments(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = new TestCluster(3, directory, SMALL_SEGMENTS, 3_000)) {
      for (int key = 0; key < 60; key++) {
        cluster.put("key" + key, "x".repeat(400_000));
      }
      cluster.awaitEqualPositions();
      TestReplica follower = cluster.replica((cluster.leaderIndex() + 1) % 3);
      follower.log.attendance().restart(() -> {});
      cluster.put("last", "small");
      cluster.awaitEqualPositions();
      TestCluster.await(() -> cachedSegments(follower) < 15);
    }
  }
}
