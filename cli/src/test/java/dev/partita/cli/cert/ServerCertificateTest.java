package dev.partita.cli.cert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import dev.partita.peer.certificate.CertificateFiles;
import dev.partita.peer.certificate.CertificateName;
import dev.partita.peer.certificate.MutualTls;
import dev.partita.peer.certificate.Pem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ServerCertificateTest {
  @TempDir private Path directory;
  private final StringWriter text = new StringWriter();

  private int run(String... words) {
    PrintWriter out = new PrintWriter(text, true);
    return new CommandLine(new CertCommand(Clock.SYSTEM))
        .setOut(out)
        .setErr(out)
        .execute(
            Stream.concat(Stream.of(words), Stream.of("--directory=" + directory))
                .toArray(String[]::new));
  }

  private X509Certificate[] chain(String name) throws IOException {
    return Pem.certificates(Files.readAllBytes(directory.resolve(name + ".pem")))
        .toArray(X509Certificate[]::new);
  }

  @Test
  void itNamesItsHostsAndIsReplacedOnlyOnRequest() {
    assertEquals(1, run("server", "localhost"));
    assertEquals(0, run("authority", "shop"));
    assertEquals(0, run("server", "*.db.example", "10.0.0.5"), text::toString);
    assertTrue(text.toString().contains("server *.db.example 10.0.0.5, valid"), text::toString);
    assertEquals(1, run("server", "localhost"));
    assertEquals(0, run("server", "localhost", "--renew"));
    assertEquals(2, run("server", "db.example:8000", "--renew"));
    assertEquals(2, run("server", "localhost", "--name", "authority", "--renew"));
  }

  @Test
  void nodesDoNotAcceptIt() throws Exception {
    assertEquals(0, run("authority", "shop") + run("node", "a") + run("server", "a"));
    X509TrustManager node =
        new MutualTls(
                new CertificateFiles(
                    directory.resolve("authority.pem"),
                    directory.resolve("a.pem"),
                    directory.resolve("a.key")),
                new CertificateName(new ClusterId("shop"), new NodeId("a")),
                Clock.SYSTEM,
                Duration.ofSeconds(1))
            .trust();
    node.checkClientTrusted(chain("a"), "EC");
    X509Certificate[] server = chain("server");
    assertThrows(CertificateException.class, () -> node.checkClientTrusted(server, "EC"));
  }
}
