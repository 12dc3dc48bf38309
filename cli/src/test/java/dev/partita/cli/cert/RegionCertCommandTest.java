package dev.partita.cli.cert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.peer.certificate.CertificateName;
import dev.partita.peer.certificate.MutualTls;
import dev.partita.server.region.LinkSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RegionCertCommandTest {
  @TempDir private Path directory;
  private final StringWriter output = new StringWriter();

  private int run(String... words) {
    return new CommandLine(new CertCommand(Clock.SYSTEM))
        .setOut(new PrintWriter(output, true))
        .setErr(new PrintWriter(output, true))
        .execute(
            Stream.concat(Stream.of(words), Stream.of("--directory=" + directory))
                .toArray(String[]::new));
  }

  private long daysLeft(String region) throws IOException {
    return new MutualTls(
            new LinkSettings(LinkSettings.parseAddress("unused"), List.of(), directory)
                .files(region),
            new CertificateName(CertificateName.REGIONS, new NodeId(region)),
            Clock.SYSTEM,
            Duration.ofSeconds(1))
        .daysLeft();
  }

  @Test
  void regionsAddedLaterShareTheAuthority() throws IOException {
    assertEquals(0, run("authority", "shop"), output::toString);
    assertEquals(0, run("region", "us-east-1", "eu-west-1"), output::toString);
    assertEquals(0, run("region", "ap-south-1", "--days", "10"), output::toString);
    assertTrue(output.toString().contains("region eu-west-1, valid until"), output::toString);
    assertEquals(364, daysLeft("us-east-1"));
    assertEquals(9, daysLeft("ap-south-1"));
  }

  @Test
  void filesAreReplacedOnlyOnRequest() throws IOException {
    assertEquals(1, run("region", "eu-west-1", "--renew"));
    assertEquals(2, run("region", "../eu"));
    assertEquals(0, run("region", "eu-west-1"), output::toString);
    Path file = directory.resolve("eu-west-1.pem");
    String first = Files.readString(file);
    assertEquals(1, run("region", "eu-west-1"));
    assertEquals(first, Files.readString(file));
    assertEquals(0, run("region", "eu-west-1", "--renew"), output::toString);
    assertNotEquals(first, Files.readString(file));
    assertEquals(364, daysLeft("eu-west-1"));
  }
}
