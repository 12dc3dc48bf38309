package dev.partita.conformance.endurance;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.ServerTrust;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.Signer;
import dev.partita.conformance.access.ClosedServer;
import dev.partita.conformance.storm.Installation;
import dev.partita.testing.FreePorts;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.core.SdkClient;

/**
 * Three nodes that are set up by the production checklist. Unlike those of {@code ServerCluster},
 * they start through the launcher, whose options for the JVM and the allocator decide how much
 * memory a process uses.
 */
final class SecuredCluster implements AutoCloseable {
  static final int NODES = 3;

  /** With the default, a quarter of the machine, caches would fill for hours and hide a leak. */
  static final int MEBIBYTES = 512;

  /** On a starved machine, a sample's full collection outlasts the default of 1,000. */
  private static final int ELECTION_MILLIS =
      Integer.getInteger("partita.endurance.election-millis", 3_000);

  private static final int OPEN_FILES_MAX = 4_096;
  private static final String ADMINISTRATOR = "node0/administrator.credentials";
  private static final String OPTIONS =
      "--data=@/NODE --object-store=@/objects --archive-key-file=@/archive.key --auth=required"
          + " --auth-key-file=@/access.key --audit-log=@/NODE.audit"
          + " --tls-cert=@/server.pem --tls-key=@/server.key";

  private final Path directory;
  private final ServerTrust trust;
  private final List<ServerProcess> nodes = new ArrayList<>();
  private final List<SdkClient> clients = new ArrayList<>();

  /** Creates the certificates, which are valid for a year, and the keys. */
  SecuredCluster(Path directory) throws IOException, InterruptedException {
    this.directory = directory;
    run("cert --directory=@ authority endurance");
    run("cert --directory=@ node node0 node1 node2");
    run("cert --directory=@ server 127.0.0.1");
    run("backup create-key @/archive.key");
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    Files.setPosixFilePermissions(
        Files.write(directory.resolve("access.key"), Base64.getEncoder().encode(key)),
        PosixFilePermissions.fromString("rw-------"));
    Files.createDirectory(directory.resolve("objects"));
    trust = ServerTrust.only(directory.resolve("authority.pem"));
  }

  void start() throws IOException, InterruptedException {
    Installation installation = Installation.in(directory.resolve("partita"));
    int port = FreePorts.first(2 * NODES);
    String peers =
        IntStream.range(0, NODES)
            .mapToObj(node -> "node%d/zone%d=127.0.0.1:%d".formatted(node, node, port + 2 * node))
            .collect(Collectors.joining(","));
    for (int node = 0; node < NODES; node++) {
      ProcessBuilder command =
          installation.start(OPEN_FILES_MAX, words(OPTIONS.replace("NODE", "node" + node)));
      Map<String, String> environment = command.environment();
      environment.put("PARTITA_CLUSTER", "endurance");
      environment.put("PARTITA_NODE", "node" + node);
      environment.put("PARTITA_NODES", peers);
      environment.put("PARTITA_CERTIFICATES", directory.toString());
      environment.put("PARTITA_MEMORY", MEBIBYTES + "M");
      environment.put("PARTITA_JAVA_OPTIONS", "-Dpartita.test.election-millis=" + ELECTION_MILLIS);
      nodes.add(ServerProcess.launch(command));
    }
    nodes.forEach(node -> assertTrue(node.awaitReady(), () -> "it ended: " + node.output()));
    Patience.await(ADMINISTRATOR + " exists", () -> Files.exists(directory.resolve(ADMINISTRATOR)));
    Patience.await("the cluster is healthy", this::isHealthy);
  }

  /** Splits at spaces. An @ stands for the directory. */
  private List<String> words(String line) {
    return Stream.of(line.split(" ", -1))
        .map(word -> word.replace("@", directory.toString()))
        .toList();
  }

  private CommandRun attempt(String line) throws IOException, InterruptedException {
    return CommandRun.of(words(line).toArray(String[]::new));
  }

  private String run(String line) throws IOException, InterruptedException {
    CommandRun run = attempt(line);
    assertEquals(0, run.exitCode(), line + ": " + run.output());
    return run.output();
  }

  private String asAdministrator(String line) {
    return "%s --ca-cert=@/authority.pem --credentials=@/%s --endpoint=%s"
        .formatted(line, ADMINISTRATOR, nodes.getFirst().address());
  }

  /** Runs a command as the administrator, asserts that it succeeds, and returns its output. */
  String administer(String line) throws IOException, InterruptedException {
    return run(asAdministrator(line));
  }

  boolean isHealthy() {
    return assertDoesNotThrow(() -> attempt(asAdministrator("cluster status --check"))).exitCode()
        == 0;
  }

  AwsCredentials administrator() {
    return ClosedServer.read(directory.resolve(ADMINISTRATOR));
  }

  /** Creates a user with a policy, and returns its key, which does not expire. */
  AwsCredentials createUser(String policy) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("policy.json"), policy);
    administer("iam users create shop");
    administer("iam policies put shop @/policy.json");
    administer("iam policies attach shop --user=shop");
    administer("iam keys create shop --output=@/shop.credentials");
    return ClosedServer.read(directory.resolve("shop.credentials"));
  }

  /** A client of one node, which is closed with the cluster. */
  <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C extends SdkClient> C client(
      B builder, int node, AwsCredentials key) {
    C client = SdkClients.secured(builder, nodes.get(node).address(), key, trust.trustManagers());
    clients.add(client);
    return client;
  }

  List<ServerProcess> nodes() {
    return nodes;
  }

  String metrics(ServerProcess node) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(node.address().resolve("/_partita/metrics"))
            .timeout(Patience.MAX)
            .build();
    try (HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(trust.context())
            .build()) {
      HttpResponse<String> response =
          http.send(
              new Signer(administrator()).sign(request, ""), HttpResponse.BodyHandlers.ofString());
      assertEquals(200, response.statusCode(), response.body());
      return response.body();
    }
  }

  /** The lines of this level in the logs of all nodes. */
  List<String> logged(String level) {
    return nodes.stream()
        .flatMap(node -> node.output().stream())
        .filter(line -> line.contains(" " + level + " "))
        .toList();
  }

  @Override
  public void close() {
    clients.forEach(SdkClient::close);
    ServerProcess.closeAll(nodes);
  }
}
