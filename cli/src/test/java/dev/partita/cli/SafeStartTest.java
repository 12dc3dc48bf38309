package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.access.identity.AuthMode;
import dev.partita.server.NodeConfiguration;
import dev.partita.storage.ChecksummedFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that would expose a server by accident are refused. No server is started. */
class SafeStartTest {
  @TempDir private Path directory;
  private final StringWriter err = new StringWriter();
  private @Nullable NodeConfiguration started;

  /** Runs a command line, in which {@code @} is the temporary directory. */
  private int run(Map<String, String> environment, String line) {
    NodeStarter starter =
        (configuration, _) -> {
          started = configuration;
          return new FakeNode(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), AuthMode.OPEN, () -> {});
        };
    return new PartitaCommand(starter, environment, Runnable::run)
        .run(
            line.replace("@", directory.toString()).split(" ", -1),
            new PrintWriter(new StringWriter()),
            new PrintWriter(err, true));
  }

  private void assertRefused(Map<String, String> environment, String line, String... parts) {
    assertEquals(2, run(environment, line), err::toString);
    assertNull(started);
    for (String part : parts) {
      assertTrue(err.toString().contains(part), err::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.1"})
  void aDurableServerBeyondLoopbackNeedsAMode(String host) {
    assertRefused(Map.of("PARTITA_HOST", host), "start --data @", "--auth required", "--auth open");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--host 0.0.0.0 --data @ --auth open",
        "--host 0.0.0.0 --data @ --auth warn",
        "--host 0.0.0.0 --data @ --auth required",
        "--host 0.0.0.0 --in-memory",
        "--host 0.0.0.0 --accounts",
        "--host 0.0.0.0 --dynamodb-local -sharedDb -dbPath @",
        "--host localhost --data @",
        "--host 127.0.0.2 --data @",
        "--host ::1 --data @"
      })
  void theseStart(String options) {
    assertEquals(0, run(Map.of(), "start " + options), err::toString);
  }

  @Test
  void onlyAStoredModeThatRequiresSignaturesReplacesTheSetting() throws IOException {
    ChecksummedFile.write(directory.resolve("ACCESS"), "version=1 mode=warn administrator=");
    assertRefused(Map.of(), "start --host 0.0.0.0 --data @", "--auth required");
    ChecksummedFile.write(directory.resolve("ACCESS"), "version=1 mode=required administrator=");
    assertEquals(0, run(Map.of(), "start --host 0.0.0.0 --data @"));
  }

  @Test
  void aCacheTierBeyondLoopbackNeedsAMode() {
    assertRefused(
        Map.of(),
        "dax --host 192.0.2.1 --port 0 --endpoint http://127.0.0.1:1",
        "--auth required",
        "--auth open");
  }

  @Test
  void anAuditLogThatWouldStayEmptyIsRefused() {
    assertRefused(Map.of(), "start --data @/data --audit-log @/audit", "audit-log needs auth");
  }

  @Test
  void anUnknownVariableStopsTheStart() {
    assertRefused(
        Map.of("PARTITA_AUTH_MODE", "required", "PARTITA_PROT", "1", "PARTITA_PORT_NUMBER", "1"),
        "start --data @",
        "there is no setting PARTITA_AUTH_MODE",
        "there is no setting PARTITA_PORT_NUMBER",
        "there is no setting PARTITA_PROT; did you mean PARTITA_PORT?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PARTITA", "PARTITA_DAX", "PARTITA_PEERS", "PARTITA_EU_WEST_1"})
  void theVariablesOfAKubernetesServiceDoNot(String service) {
    Map<String, String> injected =
        Map.of(
            service + "_SERVICE_HOST", "10.0.0.1",
            service + "_SERVICE_PORT", "8100",
            service + "_SERVICE_PORT_API", "8100",
            service + "_PORT", "tcp://10.0.0.1:8100",
            service + "_PORT_8100_TCP", "tcp://10.0.0.1:8100",
            service + "_PORT_8100_TCP_PROTO", "tcp",
            service + "_PORT_8100_TCP_PORT", "8100",
            service + "_PORT_8100_TCP_ADDR", "10.0.0.1");
    assertEquals(0, run(injected, "start --data @"), err::toString);
    assertEquals("", err.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "# auth: required\n"})
  void aConfigurationFileWithoutSettingsIsRefused(String text) throws IOException {
    Files.writeString(directory.resolve("node.conf"), text);
    assertRefused(Map.of(), "start --config @/node.conf", "node.conf has no settings");
  }

  @Test
  void anEmptyVariableDoesNotTurnTlsOff() throws IOException {
    Files.writeString(directory.resolve("node.conf"), "tls-cert: a.pem\ntls-key: a.key\n");
    assertRefused(
        Map.of("PARTITA_TLS_CERT", "", "PARTITA_TLS_KEY", ""),
        "start --config @/node.conf",
        "PARTITA_TLS_CERT is empty");
  }

  @Test
  void daxUsesTheServersCertificate() {
    assertEquals(0, run(Map.of(), "start --dax --tls-cert a.pem --tls-key a.key"), err::toString);
    assertNotNull(started);
    assertEquals(Path.of("a.pem"), started.dax().certificate());
    assertEquals(Path.of("a.key"), started.dax().key());
    assertEquals(9111, started.dax().port());
  }
}
