package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.junit.redirect.Redirection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The worker's variables. A JVM cannot change its own environment, so they become system
 * properties, in which Spring also looks for <code>${NAME}</code>.
 */
final class WorkerEnvironment {
  /** The SDK treats a profile file that is not a regular file as empty. */
  static final String NO_FILE = "/dev/null";

  private static final String SECRET_KEY = "partita";

  /** The earlier value of each property that a variable has set. */
  private final Map<String, @Nullable String> replaced = new HashMap<>();

  /** Replaces the variables of the previous settings. A test may change them afterwards. */
  void setVariables(WorkerSettings settings, URI server) throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>();
    if (!settings.template().isEmpty()) {
      variables.putAll(agreed(JsonMembers.of(printVariables(settings, server))));
      String arn = ":" + settings.defaultAccount() + ":table/";
      String own = ":" + Redirection.ACCOUNT + ":table/";
      variables.replaceAll((name, value) -> value.replace(arn, own));
    }
    variables.putAll(clientVariables(Redirection.endpoint().toString(), settings.region()));
    replaced.forEach((name, value) -> {
      if (value == null) {
        System.clearProperty(name);
      } else {
        System.setProperty(name, value);
      }
    });
    replaced.clear();
    variables.forEach((name, value) -> replaced.put(name, System.setProperty(name, value)));
  }

  private static String printVariables(WorkerSettings settings, URI server)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(ServerCommand.cli());
    command.addAll(List.of("variables", "--format", "json", "--endpoint", server.toString()));
    command.addAll(List.of("--region", settings.region(), "--account", settings.defaultAccount()));
    command.addAll(settings.naming());
    command.add(settings.template());
    Path errors = Files.createTempFile("partita-variables", ".log");
    try {
      Process process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      int exitCode = process.waitFor();
      String messages = new String(Files.readAllBytes(errors), UTF_8);
      if (exitCode != 0) {
        throw new IOException("partita variables failed:\n" + messages);
      }
      System.err.print(messages);
      return output;
    } finally {
      Files.delete(errors);
    }
  }

  /** The variables of all functions, except those on which they disagree. */
  private static Map<String, String> agreed(List<Map.Entry<String, String>> all) {
    Map<String, String> agreed = new HashMap<>();
    Set<String> disputed = new TreeSet<>();
    for (Map.Entry<String, String> variable : all) {
      String other = agreed.putIfAbsent(variable.getKey(), variable.getValue());
      if (other != null && !other.equals(variable.getValue())) {
        disputed.add(variable.getKey());
      }
    }
    for (String name : disputed) {
      agreed.remove(name);
      System.err.printf(
          "partita: the template's functions have different values of %s; set it in the test%n",
          name);
    }
    return agreed;
  }

  /** System properties take precedence over the SDK's environment variables and profiles. */
  static void setProperties(String region) {
    Properties properties = System.getProperties();
    String url = Redirection.endpoint().toString();
    properties.setProperty("aws.endpointUrlDynamoDb", url);
    properties.setProperty("aws.endpointUrlDynamoDbStreams", url);
    properties.setProperty("aws.region", region);
    properties.setProperty("aws.accessKeyId", Redirection.ACCOUNT);
    properties.setProperty("aws.secretAccessKey", SECRET_KEY);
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
    // Version 1 of the SDK has other names.
    properties.setProperty("aws.secretKey", SECRET_KEY);
    properties.setProperty("com.amazonaws.sdk.disableEc2Metadata", "true");
  }

  private static Map<String, String> clientVariables(String url, String region) {
    return Map.of(
        "AWS_ENDPOINT_URL_DYNAMODB", url,
        "AWS_ENDPOINT_URL_DYNAMODB_STREAMS", url,
        "AWS_REGION", region,
        "AWS_DEFAULT_REGION", region,
        "AWS_ACCESS_KEY_ID", Redirection.ACCOUNT,
        "AWS_SECRET_ACCESS_KEY", SECRET_KEY);
  }

  /** Points a child process at the worker's account, whatever the shell has set. */
  static void redirect(Map<String, String> environment, URI server, String region) {
    withoutAws(environment);
    environment.putAll(clientVariables(server.toString(), region));
    String others = environment.getOrDefault("no_proxy", environment.getOrDefault("NO_PROXY", ""));
    if (!others.equals("*")) {
      String hosts = others.isEmpty() ? server.getHost() : others + "," + server.getHost();
      environment.putAll(Map.of("no_proxy", hosts, "NO_PROXY", hosts));
    }
  }

  /** Leaves a child process no way to find credentials. */
  static void withoutAws(Map<String, String> environment) {
    environment.keySet().removeIf(name -> name.startsWith("AWS_"));
    environment.put("AWS_CONFIG_FILE", NO_FILE);
    environment.put("AWS_SHARED_CREDENTIALS_FILE", NO_FILE);
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
  }
}
