package dev.partita.cli;

import dev.partita.cli.options.ServerAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code partita health}: checks whether a server responds. Containers call it every few seconds.
 * To start fast, it is a separate program for the launcher, parses its options itself and uses a
 * plain socket.
 */
public final class HealthCommand {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final Map<String, String> environment;
  private final PrintWriter out;
  private final PrintWriter err;

  HealthCommand(Map<String, String> environment, PrintWriter out, PrintWriter err) {
    this.environment = environment;
    this.out = out;
    this.err = err;
  }

  /** The main method. The arguments are those after {@code health}. */
  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    System.exit(new HealthCommand(System.getenv(), out, err).run(List.of(arguments)));
  }

  /** The description for the help. */
  static CommandSpec usage() {
    CommandSpec spec = CommandSpec.create().name("health");
    spec.usageMessage()
        .description("Checks whether a server responds, for containers and scripts.")
        .footer("", "Exit code: 0 if it responds, 1 if not, 2 for wrong options.");
    return spec.addOption(
            OptionSpec.builder("--endpoint")
                .type(String.class)
                .paramLabel("URL")
                .description(
                    "The server, http:// only. Default: AWS_ENDPOINT_URL_DYNAMODB,"
                        + " AWS_ENDPOINT_URL or http://127.0.0.1:8000.")
                .build())
        .addOption(
            OptionSpec.builder("-h", "--help")
                .type(boolean.class)
                .usageHelp(true)
                .description("Shows this.")
                .build());
  }

  /**
   * Checks the server.
   *
   * @param words the arguments after {@code health}
   * @return the exit code
   */
  int run(List<String> words) {
    String endpoint = ServerAddress.of(environment);
    if (words.size() == 1 && words.getFirst().startsWith("--endpoint=")) {
      endpoint = words.getFirst().substring("--endpoint=".length());
    } else if (words.size() == 2 && words.getFirst().equals("--endpoint")) {
      endpoint = words.getLast();
    } else if (!words.isEmpty()) {
      boolean wantsHelp = words.equals(List.of("--help")) || words.equals(List.of("-h"));
      CommandLine usage = new CommandLine(usage()).setCommandName("partita health");
      usage.usage(wantsHelp ? out : err);
      return wantsHelp ? 0 : 2;
    }
    URL address = parse(endpoint);
    if (address == null || !address.getProtocol().equals("http") || address.getHost().isEmpty()) {
      err.println("partita health: " + endpoint + " is not an http:// address");
      return 2;
    }
    try {
      String status = send(address);
      if (status.startsWith("HTTP/1.1 200")) {
        out.println("healthy " + endpoint);
        return 0;
      }
      err.println("partita health: " + endpoint + " answered " + status);
    } catch (IOException broken) {
      err.println("partita health: no response from " + endpoint + ": " + broken.getMessage());
    }
    return 1;
  }

  /** Unlike a URI, a URL has a host if its name has an underscore, as compose services may. */
  private static @Nullable URL parse(String endpoint) {
    try {
      URL address = URI.create(endpoint).toURL();
      return address.getPort() <= 65_535 ? address : null;
    } catch (IllegalArgumentException | MalformedURLException invalid) {
      return null;
    }
  }

  /**
   * Sends a request that AWS's endpoints support too, and returns the first line of the response.
   */
  private static String send(URL address) throws IOException {
    int port = address.getPort() < 0 ? 80 : address.getPort();
    String host = address.getHost().replaceAll("^\\[|]$", "");
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      InetSocketAddress server = new InetSocketAddress(host, port);
      if (server.isUnresolved()) {
        throw new IOException("unknown host " + host);
      }
      socket.connect(server, TIMEOUT_MILLIS);
      String request = "GET / HTTP/1.1\r\nHost: " + address.getAuthority() + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      String status =
          new BufferedReader(
                  new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
              .readLine();
      return status == null ? "nothing" : status;
    }
  }
}
