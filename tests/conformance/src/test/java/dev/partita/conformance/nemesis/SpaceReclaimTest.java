package dev.partita.conformance.nemesis;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SpaceReclaimTest {
  private static final int NODES = 3;
  private static final long FILLED_BYTES_MIN = 4 << 20;
  private static final long EMPTY_BYTES_MAX = 1 << 20;

  @Test
  void aDeletedTableFreesItsSpaceOnEveryReplica(@TempDir Path directory) {
    try (ServerCluster cluster =
        ServerCluster.startSteady(
            NODES, directory, "--replication-groups", "1", "--memory", "512M")) {
      Control control = new Control(cluster);
      control.createTable("large", "");
      Random random = new Random(1);
      byte[] value = new byte[390_000];
      Patience.await(
          () -> "every replica has flushed items: " + dataFileBytes(cluster),
          () -> {
            random.nextBytes(value);
            String put =
                "{'TableName':'large','Item':{'p':{'S':'%d'},'v':{'B':'%s'}}}"
                    .formatted(random.nextLong(), Base64.getEncoder().encodeToString(value));
            control.call(0, "PutItem", put, Patience.MAX);
            return Collections.min(dataFileBytes(cluster)) > FILLED_BYTES_MIN;
          });
      Patience.await(
          () -> "every replica has freed the space: " + dataFileBytes(cluster),
          () -> {
            control.call(0, "DeleteTable", "{'TableName':'large'}", Patience.MAX);
            return Collections.max(dataFileBytes(cluster)) < EMPTY_BYTES_MAX;
          });
    }
  }

  private static List<Long> dataFileBytes(ServerCluster cluster) {
    return IntStream.range(0, NODES)
        .mapToObj(node -> dataFileBytes(cluster.dataDirectory(node).toFile()))
        .toList();
  }

  /** Unlike {@code Files.walk}, tolerates files that are deleted meanwhile. */
  static long dataFileBytes(File file) {
    File[] children = file.listFiles();
    if (children == null) {
      return file.getName().endsWith(".sst") ? file.length() : 0;
    }
    return Arrays.stream(children).mapToLong(SpaceReclaimTest::dataFileBytes).sum();
  }
}
