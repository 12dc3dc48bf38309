package dev.partita.cli.cert;

import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import dev.partita.peer.authority.ClusterAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The certificates of servers on this machine, for trials and benchmarks. */
public record LocalCertificates(Path directory) {
  private static final String SERVER = "server";
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);
  private static final Duration VALIDITY = Duration.ofDays(365);

  /** Creates the authority if it is missing, and new certificates for loopback and the nodes. */
  public void issue(String cluster, List<String> nodes, Instant now) throws IOException {
    CertificateDirectory files = new CertificateDirectory(directory);
    if (!exist()) {
      files.write(
          CertificateDirectory.AUTHORITY,
          ClusterAuthority.found(new ClusterId(cluster), now, AUTHORITY_VALIDITY),
          /* replaces= */ true);
    }
    ClusterAuthority issuer = files.authority();
    List<String> hosts = List.of("localhost", "127.0.0.1", "::1");
    files.write(SERVER, issuer.issueServer(hosts, now, VALIDITY), /* replaces= */ true);
    for (String node : nodes) {
      files.write(node, issuer.issue(new NodeId(node), now, VALIDITY), /* replaces= */ true);
    }
  }

  /** Whether the directory has an authority. */
  public boolean exist() {
    return Files.exists(authority());
  }

  /** What clients trust. */
  public Path authority() {
    return new CertificateDirectory(directory).certificate(CertificateDirectory.AUTHORITY);
  }

  /** The value for {@code tls-cert}. */
  public Path certificate() {
    return new CertificateDirectory(directory).certificate(SERVER);
  }

  /** The value for {@code tls-key}. */
  public Path key() {
    return new CertificateDirectory(directory).key(SERVER);
  }
}
