package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Formats;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated("sets a system property")
class FoundingTest extends VersionedCluster {
  private static final String ELECTION_MILLIS = "partita.test.election-millis";
  private static final List<String> FOUNDERS = List.of("a", "b", "c");

  /** The data group has had no election yet, so no log names its members. */
  @Test
  void aClusterThatStopsRightAfterItsFirstStartAcceptsWrites() throws Exception {
    System.setProperty(ELECTION_MILLIS, "8000");
    try {
      found(Formats.CURRENT);
    } finally {
      System.clearProperty(ELECTION_MILLIS);
    }
    nodes.values().parallelStream().forEach(Node::close);
    nodes.clear();

    found(Formats.CURRENT);
    createTable("a");
    call("a", "PutItem", "{'TableName':'notes','Item':{'p':{'S':'first'}}}");

    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
    for (String node : FOUNDERS) {
      for (String file : List.of("OWNER", "OWNER.copy")) {
        while (!Files.readString(directory.resolve(node).resolve(file)).contains("founding=no")) {
          assertTrue(System.nanoTime() - end < 0, node + " is still founding");
          TimeUnit.MILLISECONDS.sleep(50);
        }
      }
    }
  }
}
