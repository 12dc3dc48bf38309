package dev.partita.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.base.ClusterId;
import dev.partita.base.Formats;
import dev.partita.base.NodeId;
import dev.partita.base.RandomSource;
import dev.partita.base.ThreadScheduler;
import dev.partita.http.tls.ServerTls;
import dev.partita.http.tls.TlsFiles;
import dev.partita.peer.PeerConfiguration;
import dev.partita.peer.PeerNetwork;
import dev.partita.peer.authority.ClusterAuthority;
import dev.partita.peer.certificate.Pem;
import dev.partita.server.admin.response.NodeHealth.Certificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client port has a good certificate; that of DAX expires soon, and its file is gone. */
class ClientCertificatesTest {
  private static final ClusterId CLUSTER = new ClusterId("shop");

  private Path daxFile;
  private ServerTls clients;
  private ServerTls dax;

  private static ServerTls start(Path file, int days) throws Exception {
    var issued = ClusterAuthority.found(CLUSTER, Instant.now(), Duration.ofDays(days).plusHours(9));
    Files.writeString(file, Pem.of(issued.certificate()) + Pem.of(issued.key()));
    return ServerTls.start(new TlsFiles(file, file), Clock.SYSTEM);
  }

  @BeforeEach
  void open(@TempDir Path directory) throws Exception {
    clients = start(directory.resolve("clients.pem"), 90);
    daxFile = directory.resolve("dax.pem");
    dax = start(daxFile, 5);
    Files.delete(daxFile);
    dax.reload();
  }

  @AfterEach
  void close() {
    clients.close();
    dax.close();
  }

  @Test
  void theStatusListsBoth() throws Exception {
    NodeId node = new NodeId("a");
    var peer =
        new PeerConfiguration(
            CLUSTER, node, "127.0.0.1", 0, Formats.CURRENT, null, PeerConfiguration.Limits.DEFAULT);
    try (ThreadScheduler scheduler = new ThreadScheduler("test-peer", 1);
        PeerNetwork network = new PeerNetwork(peer, Clock.SYSTEM, scheduler, RandomSource.SYSTEM)) {
      assertEquals(
          List.of(
              new Certificate("clients", 90),
              new Certificate("dax", 5, daxFile + ": no such file")),
          new NodeCondition(node, () -> null, null, network, clients, dax, OptionalLong::empty)
              .certificates());
    }
  }

  @Test
  void theMetricsReportTheWorseOneOnEitherPort() {
    for (List<ServerTls> ports : List.of(List.of(clients, dax), List.of(dax, clients))) {
      MetricsText text = new MetricsText();
      new SecurityMetrics(ports.getFirst(), /* audit= */ null).write(text, ports.getLast());
      String metrics = text.toString();
      assertTrue(metrics.contains("\npartita_tls_certificate_days_left 5."), metrics);
      assertTrue(metrics.contains("\npartita_tls_reload_failing 1\n"), metrics);
    }
  }
}
