package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No released operation, route, JSON field, metric or label may disappear. */
class ReleasedSurfaceTest {
  @TempDir Path directory;

  @Test
  void aServerOffersEverythingReleased() throws IOException {
    try (Deployment server = Deployment.server(directory, 2)) {
      check(server, Fixture.formats());
    }
  }

  @Test
  @Tag("slow")
  void aClusterOffersEverythingReleased() throws IOException {
    try (Deployment cluster = Deployment.cluster(directory, 2)) {
      check(cluster, Fixture.formats().filter(format -> format > 1));
    }
  }

  private static void check(Deployment nodes, IntStream formats) throws IOException {
    Set<String> missing = new TreeSet<>();
    for (int format : formats.toArray()) {
      missing.addAll(Files.readAllLines(HttpSurface.file(format, nodes)));
    }
    assertFalse(missing.isEmpty());
    nodes.startPooled();
    missing.removeAll(HttpSurface.of(nodes));
    assertEquals("", String.join("\n", missing), "released, but missing from this build");
    for (String counter :
        List.of("partita_group_log_entries_total", "partita_group_fsyncs_total")) {
      assertTrue(nodes.client(0).metric(counter).sum() >= SampleData.DEPOSITS, counter);
    }
  }
}
