package dev.partita.testing;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A third-party server that a test runs on the loopback address. */
public final class LoopbackServer implements AutoCloseable {
  /** The access key and the secret key that {@link #seaweedFs} accepts. */
  public static final String CREDENTIAL = "partita";

  /** The environment of a process that calls these servers. */
  public static final Map<String, String> ENVIRONMENT =
      Map.of(
          "AWS_ACCESS_KEY_ID",
          CREDENTIAL,
          "AWS_SECRET_ACCESS_KEY",
          CREDENTIAL,
          "AWS_EC2_METADATA_DISABLED",
          "true");

  private static final String HOST = "127.0.0.1";
  private final ProcessBuilder command;
  private final Path log;
  private final int port;
  private Process process;

  private LoopbackServer(List<String> arguments, Path directory, int port) throws IOException {
    this.log = directory.resolve("server.log");
    this.port = port;
    command =
        new ProcessBuilder(arguments)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
    process = command.start();
  }

  /** Finds a program on the PATH. */
  public static Optional<Path> find(String program) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Starts SeaweedFS with its S3 gateway and creates the buckets. */
  public static LoopbackServer seaweedFs(Path directory, String... buckets)
      throws IOException, InterruptedException {
    Files.writeString(
        directory.resolve("s3.json"),
        """
        {"identities": [{"name": "test", "actions": ["Read", "Write", "List"],
          "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
        """
            .formatted(CREDENTIAL, CREDENTIAL));
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "weed",
                "-logtostderr",
                "server",
                "-dir=" + directory,
                "-ip=" + HOST,
                "-ip.bind=" + HOST,
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=100",
                "-volume.minFreeSpace=0",
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.config=s3.json",
                "-s3.localSocket=s3.sock",
                "-s3.port.iceberg=0"));
    List<String> parts = List.of("s3", "filer", "master", "volume");
    List<Integer> ports = freePorts(2 * parts.size());
    for (int i = 0; i < parts.size(); i++) {
      arguments.add("-" + parts.get(i) + ".port=" + ports.get(i));
      arguments.add("-" + parts.get(i) + ".port.grpc=" + ports.get(parts.size() + i));
    }
    LoopbackServer server = new LoopbackServer(arguments, directory, ports.getFirst());
    try (HttpClient http = HttpClient.newHttpClient()) {
      for (int port : ports) {
        server.awaitPort(port);
      }
      for (String bucket : buckets) {
        URI folder = URI.create("http://" + HOST + ":" + ports.get(1) + "/buckets/" + bucket + "/");
        HttpResponse<String> response =
            http.send(
                HttpRequest.newBuilder(folder).POST(HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
          throw new IOException("failed to create bucket " + bucket + ": " + response.body());
        }
      }
      return server;
    } catch (IOException | InterruptedException failed) {
      server.close();
      throw failed;
    }
  }

  /** Starts kinesalite as a library, because its command listens on all addresses. */
  public static LoopbackServer kinesalite(Path directory) throws IOException, InterruptedException {
    Path module = find("kinesalite").orElseThrow().toRealPath().resolveSibling("index.js");
    int port = freePorts(1).getFirst();
    String script =
        "require(process.argv[1])({path: 'streams', createStreamMs: 0}).listen(%d, '%s')"
            .formatted(port, HOST);
    LoopbackServer server =
        new LoopbackServer(List.of("node", "-e", script, module.toString()), directory, port);
    server.awaitPort(port);
    return server;
  }

  /** Starts moto's server. */
  public static LoopbackServer moto(Path directory) throws IOException, InterruptedException {
    int port = freePorts(1).getFirst();
    LoopbackServer server =
        new LoopbackServer(List.of("moto_server", "-H", HOST, "-p", "" + port), directory, port);
    server.awaitPort(port);
    return server;
  }

  private static List<Integer> freePorts(int count) throws IOException {
    if (count == 0) {
      return new ArrayList<>();
    }
    try (ServerSocket held = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<Integer> ports = freePorts(count - 1);
      ports.add(held.getLocalPort());
      return ports;
    }
  }

  private void awaitPort(int awaited) throws IOException, InterruptedException {
    while (process.isAlive()) {
      try {
        new Socket(InetAddress.getLoopbackAddress(), awaited).close();
        return;
      } catch (IOException notYet) {
        Thread.sleep(50);
      }
    }
    throw new IOException("the server exited: " + Files.readString(log));
  }

  public URI endpoint() {
    return URI.create("http://" + HOST + ":" + port);
  }

  /** Starts a killed server again, with its data and port. */
  public void restart() throws IOException, InterruptedException {
    process = command.start();
    awaitPort(port);
  }

  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
