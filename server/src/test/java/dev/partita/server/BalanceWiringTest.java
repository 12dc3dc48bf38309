package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BalanceWiringTest {
  @Test
  void anEventLoopCountsAsAResource(@TempDir Path directory) throws Exception {
    try (Node _ =
        Node.start(NodeConfiguration.builder().port(0).dataDirectory(directory).build())) {
      List<Long> busyNanos = BalanceWiring.busyNanos(/* controls= */ null);

      // The first two are the process and the write cap.
      assertTrue(busyNanos.stream().skip(2).anyMatch(nanos -> nanos > 0), busyNanos::toString);
    }
  }
}
