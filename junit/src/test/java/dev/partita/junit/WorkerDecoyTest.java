package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** A JVM whose variables and profile point at a decoy that stands for AWS. */
@Tag("slow")
class WorkerDecoyTest {
  /** Prints what clients with default settings find. */
  static final class Application {
    private Application() {}

    public static void main(String[] arguments) throws Exception {
      if (arguments[0].equals("worker")) {
        ServerClassPath.use();
        List<String> options = List.of("--init=src/test/resources/orders");
        new WorkerServer(ServerCommand::create).use(new WorkerSettings(options, "", null));
      }
      System.out.println(LoopbackOnly.build(DynamoDbClient.builder()).listTables().tableNames());
      System.out.println(LoopbackOnly.build(DynamoDbStreamsClient.builder()).listStreams());
    }
  }

  private static String run(String mode, Map<String, String> variables) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");
    ProcessBuilder builder =
        new ProcessBuilder(
            java,
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            classPath,
            Application.class.getName(),
            mode);
    builder.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
    builder.environment().putAll(variables);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  private static Map<String, String> shell(Path directory, String decoy) throws IOException {
    String profile =
        """
        [profile work]
        region = eu-west-1
        endpoint_url = %s
        aws_access_key_id = shell
        aws_secret_access_key = shell
        """
            .formatted(decoy);
    Path file = Files.writeString(directory.resolve("config"), profile);
    Map<String, String> variables = new HashMap<>();
    variables.put("AWS_PROFILE", "work");
    variables.put("AWS_CONFIG_FILE", file.toString());
    variables.put("AWS_SHARED_CREDENTIALS_FILE", directory.resolve("none").toString());
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
    variables.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", decoy);
    return variables;
  }

  @Test
  void defaultClientsIgnoreTheShell(@TempDir Path directory) throws Exception {
    AtomicInteger calls = new AtomicInteger();
    HttpServer decoy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    decoy.createContext(
        "/",
        exchange -> {
          calls.incrementAndGet();
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(200, 2);
          exchange.getResponseBody().write("{}".getBytes(UTF_8));
          exchange.close();
        });
    decoy.start();
    try {
      String url = "http://127.0.0.1:" + decoy.getAddress().getPort();
      Map<String, String> variables = shell(directory, url);
      run("plain", variables);
      assertNotEquals(0, calls.getAndSet(0));

      for (String name : List.of("", "_DYNAMODB", "_DYNAMODB_STREAMS")) {
        variables.put("AWS_ENDPOINT_URL" + name, url);
      }
      variables.put("AWS_ACCESS_KEY_ID", "123456789012");
      variables.put("AWS_SECRET_ACCESS_KEY", "shell");
      variables.put("AWS_DEFAULTS_MODE", "auto");
      variables.put("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "true");
      variables.put("AWS_ENABLE_ENDPOINT_DISCOVERY", "true");
      variables.put("AWS_USE_FIPS_ENDPOINT", "true");
      variables.put("AWS_USE_DUALSTACK_ENDPOINT", "true");
      String output = run("worker", variables);
      assertTrue(output.contains("[Orders]"), output);
      assertEquals(0, calls.get());
    } finally {
      decoy.stop(0);
    }
  }
}
