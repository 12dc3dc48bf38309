package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.ClusterId;
import dev.partita.peer.authority.ClusterAuthority;
import dev.partita.peer.certificate.Pem;
import dev.partita.server.dax.DaxSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaxCertificateTest {
  private static double metric(LocalNode node, String name) {
    return node.send(node.request("/_partita/metrics"))
        .body()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no sample of " + name));
  }

  @Test
  void theMetricsOfTheTlsAlertsCoverIt(@TempDir Path directory) throws Exception {
    var issued = ClusterAuthority.found(new ClusterId("shop"), Instant.now(), Duration.ofDays(5));
    Path file = directory.resolve("dax.pem");
    Files.writeString(file, Pem.of(issued.certificate()) + Pem.of(issued.key()));
    Duration ttl = Duration.ofHours(1);
    try (LocalNode node =
        new LocalNode(
            NodeConfiguration.builder()
                .dataDirectory(directory.resolve("data"))
                .dax(new DaxSettings(0, null, ttl, ttl, file, file)))) {
      assertEquals(5, metric(node, "partita_tls_certificate_days_left"), 0.5);
      assertEquals(0, metric(node, "partita_tls_reload_failing"));
      Files.delete(file);
      while (metric(node, "partita_tls_reload_failing") == 0) {
        Thread.sleep(100);
      }
    }
  }
}
