package dev.partita.cli.options;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Finds the server if no option gives its address: from the variables of AWS's own tools, or else
 * on this machine.
 */
public final class ServerAddress {
  private static final List<String> VARIABLES =
      List.of("AWS_ENDPOINT_URL_DYNAMODB", "AWS_ENDPOINT_URL");
  private static final String DEFAULT = "http://127.0.0.1:8000";

  private ServerAddress() {}

  /** Whether a variable names the server. */
  public static boolean isSet(Map<String, String> environment) {
    return VARIABLES.stream().anyMatch(name -> !environment.getOrDefault(name, "").isBlank());
  }

  /** The address in the first variable that is set, or the default. */
  public static String of(Map<String, String> environment) {
    for (String variable : VARIABLES) {
      String address = environment.getOrDefault(variable, "").strip();
      if (!address.isEmpty()) {
        return withoutOwnAccount(address, environment);
      }
    }
    return DEFAULT;
  }

  /**
   * The same address, parsed.
   *
   * @throws IOException if it is malformed; the message is for the user
   */
  public static URI uri(Map<String, String> environment) throws IOException {
    String address = of(environment);
    try {
      return URI.create(address);
    } catch (IllegalArgumentException malformed) {
      throw new IOException(address + " is not an address", malformed);
    }
  }

  /** A test worker's endpoint names its account, which the commands select by the access key. */
  private static String withoutOwnAccount(String address, Map<String, String> environment) {
    String path = "/account/" + environment.getOrDefault("AWS_ACCESS_KEY_ID", "");
    boolean isSigned = !environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "").isEmpty();
    return isSigned && address.endsWith(path)
        ? address.substring(0, address.length() - path.length())
        : address;
  }
}
