package dev.partita.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The server of {@link PartitaWorker} tests. Its endpoint and key never change, because clients in
 * static fields keep them. Thread-safe.
 */
final class WorkerServer {
  private static final String ACCOUNT = "000000000001";
  private static final String REGION = "--region";

  /** The SDK treats a profile file that is not a regular file as empty. */
  static final String NO_FILE = "/dev/null";

  private final ChildServer child;
  private @Nullable URI endpoint;
  private @Nullable List<String> running;
  private int starts;

  /** One life of the server, between two restarts. */
  record Database(URI endpoint, List<String> options, int number) {}

  WorkerServer(ChildServer.Command command) {
    this.child = new ChildServer(command);
  }

  /** Gives the account the initial data of {@code options}, and points default clients at it. */
  synchronized Partita reset(List<String> options) throws IOException, InterruptedException {
    URI current = endpoint;
    if (current == null || !options.equals(running) || !tryReset(current)) {
      current = restart(options);
    }
    redirectClients(current, region(options));
    return new Partita(current, ACCOUNT);
  }

  /** The database of the last {@link #reset}. */
  synchronized Database database() {
    return new Database(Objects.requireNonNull(endpoint), Objects.requireNonNull(running), starts);
  }

  /**
   * Throws if a client has used another access key. Such requests reach the default account, which
   * is never reset. Does nothing if the inspector is off.
   */
  static void checkKeys(Partita worker) {
    Requests strays = new Requests(worker.endpoint(), /* account= */ null);
    Requests.Request first;
    try {
      first = strays.first();
    } catch (IllegalArgumentException refused) {
      if (String.valueOf(refused.getMessage()).contains("inspector is off")) {
        return;
      }
      throw refused;
    }
    if (first != null) {
      strays.clear();
      throw new IllegalStateException(
          "a client sent "
              + first.operation()
              + (first.table().isEmpty() ? "" : " on " + first.table())
              + " without the worker's access key, so its data was not isolated; remove the"
              + " credentials that the client or the test sets");
    }
  }

  private boolean tryReset(URI current) {
    try {
      AdminApi.send(current, "POST", "accounts/reset?Account=" + ACCOUNT, "to reset the account");
      return true;
    } catch (UncheckedIOException e) {
      System.err.println("Partita has died and is restarted. Its last output:\n" + child.output());
      return false;
    }
  }

  private URI restart(List<String> options) throws IOException, InterruptedException {
    running = null;
    starts++;
    List<String> words = new ArrayList<>(options);
    for (String flag : List.of("--accounts", "--inspect")) {
      if (options.stream().noneMatch(word -> word.equals(flag) || word.startsWith(flag + "="))) {
        words.add(flag);
      }
    }
    URI started = child.restart(words);
    if (endpoint != null && !endpoint.equals(started)) {
      throw new IOException("another program has taken " + endpoint + ", which clients still use");
    }
    endpoint = started;
    AdminApi.send(started, "POST", "accounts/fork?Account=" + ACCOUNT, "to fork an account");
    running = List.copyOf(options);
    return started;
  }

  private static String region(List<String> options) {
    for (int i = 0; i < options.size(); i++) {
      if (options.get(i).equals(REGION)) {
        return options.get(i + 1);
      } else if (options.get(i).startsWith(REGION + "=")) {
        return options.get(i).substring(REGION.length() + 1);
      }
    }
    return "us-east-1";
  }

  /** System properties take precedence over the SDK's environment variables and profiles. */
  private static void redirectClients(URI url, String region) {
    Properties properties = System.getProperties();
    properties.setProperty("aws.endpointUrlDynamoDb", url.toString());
    properties.setProperty("aws.endpointUrlDynamoDbStreams", url.toString());
    properties.setProperty("aws.region", region);
    properties.setProperty("aws.accessKeyId", ACCOUNT);
    properties.setProperty("aws.secretAccessKey", "partita");
    properties.remove("aws.sessionToken");
    properties.setProperty("aws.profile", "default");
    properties.setProperty("aws.configFile", NO_FILE);
    properties.setProperty("aws.sharedCredentialsFile", NO_FILE);
    properties.setProperty("aws.defaultsMode", "legacy");
    properties.setProperty("aws.disableEc2Metadata", "true");
    properties.setProperty("aws.ignoreConfiguredEndpointUrls", "false");
    properties.setProperty("aws.endpointDiscoveryEnabled", "false");
    properties.setProperty("aws.useFipsEndpoint", "false");
    properties.setProperty("aws.useDualstackEndpoint", "false");
  }
}
