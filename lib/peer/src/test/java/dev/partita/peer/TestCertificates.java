package dev.partita.peer;

import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import dev.partita.peer.authority.ClusterAuthority;
import dev.partita.peer.authority.ClusterAuthority.Issued;
import dev.partita.peer.certificate.CertificateFiles;
import dev.partita.peer.certificate.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;

/** An authority and the certificates that it makes, as files. */
final class TestCertificates {
  private final Path directory;
  private final Path authorityFile;
  private final ClusterAuthority authority;

  TestCertificates(Path directory, ClusterId cluster) throws IOException {
    this.directory = Files.createTempDirectory(directory, cluster.text());
    Issued issued = ClusterAuthority.found(cluster, Instant.now(), Duration.ofDays(900));
    this.authority = new ClusterAuthority(issued.certificate(), issued.key());
    this.authorityFile = this.directory.resolve("authority.pem");
    write(authorityFile, issued);
  }

  private static void write(Path file, Issued issued) throws IOException {
    try {
      Files.writeString(file, Pem.of(issued.certificate()));
    } catch (GeneralSecurityException broken) {
      throw new IOException(broken);
    }
  }

  /** Files of a new certificate, which was made at {@code from}. */
  CertificateFiles issue(String node, Instant from, Duration validity) throws IOException {
    Issued issued = authority.issue(new NodeId(node), from, validity);
    Path certificate = directory.resolve(node + ".pem");
    Path key = directory.resolve(node + "-key.pem");
    write(certificate, issued);
    Files.writeString(key, Pem.of(issued.key()));
    return new CertificateFiles(authorityFile, certificate, key);
  }

  CertificateFiles issue(String node) throws IOException {
    return issue(node, Instant.now(), Duration.ofDays(300));
  }
}
