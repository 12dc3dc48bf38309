package dev.partita.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.cli.options.AccessOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterTest {
  @TempDir Path directory;

  @Test
  void anAddedNodeTakesFreePortsAndTheSettingsOfTheFirst() throws IOException {
    LocalCluster founded = new LocalCluster(directory, 3, 8000);
    founded.write("512M", 8111, "warn", /* tls= */ false);
    String first = Files.readString(founded.node(1).configuration());

    List<String> added = Files.readAllLines(founded.addNode().configuration());
    assertEquals(8008, founded.lastPort());
    assertTrue(
        added.containsAll(List.of("port: 8009", "memory: 512M", "auth: warn", "dax-port: 8114")),
        added::toString);
    assertTrue(added.toString().contains("=127.0.0.1:8007,node4/zone4=127.0.0.1:8010"));
    assertEquals(8012, founded.reopened().addNode().address().getPort());

    founded.reopened().write("512M", 8111, "warn", /* tls= */ false);
    assertEquals(first, Files.readString(founded.node(1).configuration()));
    assertEquals(added, Files.readAllLines(founded.reopened().node(4).configuration()));
  }

  @Test
  void settingsThatTheUserHasAddedSurviveARestartAndReachANewNode() throws IOException {
    LocalCluster cluster = new LocalCluster(directory, 1, 8000);
    cluster.write("512M", 8111, "warn", /* tls= */ false);
    Path file = cluster.node(1).configuration();
    Files.writeString(file, "archive-key-file: /key\n", StandardOpenOption.APPEND);

    cluster.write("1G", 0, null, /* tls= */ false);

    String text = Files.readString(file);
    assertTrue(text.endsWith("objects\narchive-key-file: /key\n"), text);
    assertTrue(Files.readString(cluster.addNode().configuration()).contains("archive-key-file"));
  }

  @Test
  void aVariableDoesNotOverrideTheModeOfTheOption() throws IOException {
    LocalCluster cluster = new LocalCluster(directory, 1, 8000);
    cluster.write("512M", 0, "required", /* tls= */ false);
    assertEquals(List.of("--auth", "required"), cluster.node(1).command("partita").subList(4, 6));
  }

  @Test
  void aLocalClusterDoesNotStandInForAnotherConfiguredServer() throws IOException {
    new LocalCluster(directory, 1, 1).write("512M", 0, null, /* tls= */ false);
    assertTrue(failureWith("http://127.0.0.1:9").contains("--data or --endpoint"));
    assertTrue(failureWith("http://localhost:1").contains("no node of the cluster"));
  }

  private String failureWith(String endpoint) {
    AccessOptions access = new AccessOptions(Map.of("AWS_ENDPOINT_URL", endpoint));
    PrintWriter errors = new PrintWriter(new StringWriter());
    return assertThrows(
            IOException.class,
            () -> NodeClients.ofDirectoryOrConfiguration(directory, access, errors))
        .getMessage();
  }

  @Test
  void theNumberOfNodesIsLimited() throws IOException {
    LocalCluster full = new LocalCluster(directory, LocalCluster.NODES_MAX, 8000);
    full.write("1G", 0, null, /* tls= */ false);
    assertThrows(IOException.class, full::addNode);
    assertEquals(full, full.reopened());
  }
}
