package dev.partita.cli.cert;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import dev.partita.base.ShiftableClock;
import dev.partita.peer.certificate.CertificateFiles;
import dev.partita.peer.certificate.CertificateName;
import dev.partita.peer.certificate.MutualTls;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CertCommandTest {
  @TempDir private Path directory;
  private final ShiftableClock clock = new ShiftableClock(Clock.SYSTEM);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... words) {
    List<String> all =
        Stream.concat(Stream.of(words), Stream.of("--directory=" + files())).toList();
    return new CommandLine(new CertCommand(clock))
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(all.toArray(String[]::new));
  }

  private Path files() {
    return directory.resolve("new").resolve("certificates");
  }

  private MutualTls tls(String node) throws IOException {
    return new MutualTls(
        new CertificateFiles(
            files().resolve("authority.pem"),
            files().resolve(node + ".pem"),
            files().resolve(node + ".key")),
        new CertificateName(new ClusterId("shop"), new NodeId(node)),
        clock,
        Duration.ofSeconds(1));
  }

  @Test
  void aNodeCanUseWhatItMakes() throws IOException {
    assertEquals(0, run("authority", "shop"), err.toString());
    assertEquals(0, run("node", "node-1", "node-2"), err.toString());
    assertTrue(tls("node-1").daysLeft() > 360);
    assertTrue(tls("node-2").daysLeft() > 360);
    assertTrue(out.toString().contains("node-2.pem  node-2 of cluster shop, valid until "));
    assertEquals("", err.toString());
  }

  @Test
  void onlyTheirOwnerReadsTheFiles() throws IOException {
    assertEquals(0, run("authority", "shop"));
    assertEquals(0, run("node", "node-1"));
    try (Stream<Path> made = Files.list(files())) {
      List<Path> all = made.sorted().toList();
      assertEquals(
          List.of("authority.key", "authority.pem", "node-1.key", "node-1.pem"),
          all.stream().map(file -> file.getFileName().toString()).toList());
      for (Path file : all) {
        assertEquals(
            "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      }
    }
  }

  @Test
  void nothingIsReplacedUnlessThatIsWanted() throws IOException {
    assertEquals(0, run("authority", "shop"));
    assertEquals(0, run("node", "node-1", "--days", "10"));
    byte[] authority = Files.readAllBytes(files().resolve("authority.key"));
    byte[] node = Files.readAllBytes(files().resolve("node-1.key"));
    assertEquals(1, run("authority", "shop"));
    assertEquals(1, run("node", "node-1"));
    assertTrue(err.toString().contains("already exists; --renew replaces it"), err.toString());
    assertEquals(2, run("node", "authority", "--renew"));
    assertArrayEquals(authority, Files.readAllBytes(files().resolve("authority.key")));
    assertArrayEquals(node, Files.readAllBytes(files().resolve("node-1.key")));
    MutualTls tls = tls("node-1");
    assertEquals(0, run("node", "node-1", "--renew"));
    tls.reload();
    assertTrue(tls.daysLeft() > 360);
  }

  @Test
  void aCertificateEndsWithItsAuthority() throws IOException {
    assertEquals(0, run("authority", "shop", "--days", "100"));
    assertEquals(0, run("node", "node-1"));
    assertTrue(tls("node-1").daysLeft() <= 100);
    clock.shift(Duration.ofDays(101));
    assertEquals(1, run("node", "node-2"));
    assertTrue(err.toString().contains("the CA certificate expired at "), err.toString());
    assertFalse(Files.exists(files().resolve("node-2.pem")));
  }

  @Test
  void wrongWordsAreExplained() {
    assertEquals(1, run("node", "node-1"));
    assertTrue(err.toString().contains("partita cert authority CLUSTER makes it"), err.toString());
    assertEquals(2, run("authority", "my shop"));
    assertTrue(err.toString().contains("'my shop' cannot name a cluster"), err.toString());
    assertEquals(2, run("authority", "shop", "--days", "0"));
    assertTrue(err.toString().contains("--days takes 1 to 36500"), err.toString());
  }

  @Test
  void showsWhoseACertificateIs() throws IOException {
    assertEquals(0, run("authority", "shop"));
    String authority = files().resolve("authority.pem").toString();
    assertEquals(0, run("show", authority));
    assertTrue(out.toString().contains("the authority of cluster shop, valid until "));
    clock.shift(Duration.ofDays(36_600));
    assertEquals(0, run("show", authority));
    assertTrue(out.toString().contains("the authority of cluster shop, expired on "));
    assertEquals(1, run("show", files().resolve("authority.key").toString()));
    assertTrue(err.toString().contains("authority.key has no certificate in PEM"), err.toString());
    assertEquals(1, run("show", files().resolve("none.pem").toString()));
    assertTrue(err.toString().contains("no such file:"), err.toString());
  }
}
