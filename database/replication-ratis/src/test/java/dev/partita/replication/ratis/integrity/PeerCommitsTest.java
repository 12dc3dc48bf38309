package dev.partita.replication.ratis.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerCommitsTest {
  private static final long SECOND = 1_000_000_000;
  private static final Set<String> VOTERS = Set.of("a", "b#2");

  @TempDir Path directory;

  private PeerCommits load() {
    return new PeerCommits(directory, 0);
  }

  @Test
  void indexesOnlyRiseUntilTheirVoterLeaves() {
    PeerCommits commits = load();
    commits.update(VOTERS, Map.of("a", 5L, "b#2", 7L, "learner", 9L));
    commits.update(VOTERS, Map.of("a", 3L));
    commits.close();
    PeerCommits again = load();
    assertEquals(
        List.of(5L, 7L, -1L), Stream.of("a", "b#2", "learner").map(again::reachedBy).toList());
    again.update(Set.of(), Map.of("a", 6L));
    again.close();
    assertEquals(-1, load().reachedBy("a"));
    assertFalse(load().isLost());
  }

  @Test
  void theFileIsWrittenEveryFiveSecondsAndNeverAfterTheClose() {
    PeerCommits commits = load();
    for (long second = 0; second < 12; second++) {
      commits.update(VOTERS, Map.of("a", second));
      commits.storeIfDue(second * SECOND);
      assertEquals(second / 5 * 5, load().reachedBy("a"));
    }
    commits.close();
    commits.update(VOTERS, Map.of("a", 99L));
    commits.storeIfDue(99 * SECOND);
    assertEquals(11, load().reachedBy("a"));
  }

  @Test
  void aDamagedFileCountsAsLostUntilALeaderReports() throws IOException {
    Path file = directory.resolve("peer-commits");
    ChecksummedFile.write(file, "partita-peer-commits version=1 a=5 b#2=7");
    assertEquals(7, load().reachedBy("b#2"));
    byte[] intact = Files.readAllBytes(file);
    Random random = new Random(Long.getLong("partita.seed", 1));
    for (int offset = 0; offset < intact.length; offset++) {
      byte[] flipped = intact.clone();
      flipped[offset] ^= (byte) random.nextInt(1, 256);
      Files.write(file, random.nextBoolean() ? flipped : Arrays.copyOf(intact, offset));
      assertTrue(load().isLost(), "offset " + offset);
    }
    for (String rest : List.of("version=12 a=5", "version=1 a", "version=1 a=", "version=1 =5")) {
      ChecksummedFile.write(file, "partita-peer-commits " + rest);
      assertTrue(load().isLost(), rest);
    }
    PeerCommits commits = load();
    commits.update(VOTERS, Map.of());
    commits.storeIfDue(0);
    assertTrue(load().isLost());
    commits.update(VOTERS, Map.of("a", 8L));
    commits.close();
    assertEquals(8, load().reachedBy("a"));
  }
}
