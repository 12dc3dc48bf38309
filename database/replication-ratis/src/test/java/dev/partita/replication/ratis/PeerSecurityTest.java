package dev.partita.replication.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.replication.AppendOutcome.Applied;
import dev.partita.replication.LogEntry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may take part in a log. */
class PeerSecurityTest {
  private static final char[] PASSWORD = "password".toCharArray();

  @TempDir Path directory;

  /** One certificate for all nodes, which trusts itself. */
  private PeerSecurity.MutualTls certificate() throws Exception {
    Path store = directory.resolve("keys.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "node",
                "-keyalg",
                "EC",
                "-dname",
                "CN=partita",
                "-ext",
                "SAN=IP:127.0.0.1",
                "-storetype",
                "PKCS12",
                "-keystore",
                store.toString(),
                "-storepass",
                new String(PASSWORD))
            .inheritIO()
            .start();
    assertEquals(0, keytool.waitFor());
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD);
    }
    KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("PKIX");
    keyManagers.init(keys, PASSWORD);
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, PASSWORD);
    trusted.setCertificateEntry("node", keys.getCertificate("node"));
    TrustManagerFactory trustManagers = TrustManagerFactory.getInstance("PKIX");
    trustManagers.init(trusted);
    return new PeerSecurity.MutualTls(
        (X509ExtendedKeyManager) keyManagers.getKeyManagers()[0],
        (X509ExtendedTrustManager) trustManagers.getTrustManagers()[0]);
  }

  @Test
  void nodesWithACertificateShareALogAndOthersAreTurnedAway() throws Exception {
    PeerSecurity security = certificate();
    List<Member> members = Ports.members(3);
    List<TestNode> nodes = new ArrayList<>();
    List<TestReplica> replicas = new ArrayList<>();
    for (Member member : members) {
      Path path = directory.resolve(member.id());
      TestNode node =
          new TestNode(member, path, TestNode.BUDGET, TestNode.ELECTION_MILLIS, security);
      nodes.add(node);
      replicas.add(new TestReplica(node, 1, members));
    }
    while (replicas.stream().noneMatch(replica -> replica.log.position().batchNumber() > 0)) {
      TestCluster.await(() -> replicas.stream().anyMatch(TestReplica::isLeading));
      for (TestReplica replica : replicas) {
        if (replica.isLeading()) {
          LogEntry entry = TestCluster.next(replica, new byte[] {1}, new byte[] {2});
          if (TestCluster.outcome(TestCluster.send(replica, entry)) instanceof Applied) {
            break;
          }
        }
      }
    }
    TestCluster.await(
        () -> replicas.stream().allMatch(replica -> replica.log.position().batchNumber() > 0));
    assertThrows(IOException.class, () -> readWithoutCertificate(members.getFirst()));
    replicas.forEach(TestReplica::close);
    nodes.forEach(TestNode::close);
  }

  /** The server asks for a certificate, and tells so when the client reads. */
  private static void readWithoutCertificate(Member member) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new TrustAll()}, new SecureRandom());
    try (SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(member.host(), member.port())) {
      socket.startHandshake();
      if (socket.getInputStream().read() < 0) {
        throw new IOException("closed");
      }
    }
  }

  private static final class TrustAll implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  @Test
  void withoutCertificatesNodesTalkOnLoopbackOnly() {
    Member member = new Member("node1", "192.0.2.1", 9000);
    IllegalArgumentException refusal =
        assertThrows(
            IllegalArgumentException.class,
            () ->
                new NodeSettings(
                    1,
                    member,
                    directory,
                    new PeerSecurity.Plain(),
                    TestNode.BUDGET,
                    NodeSettings.ELECTION_MILLIS));
    assertEquals(
        "nodes at 192.0.2.1 need certificates: without them they talk on loopback only",
        refusal.getMessage());
  }
}
