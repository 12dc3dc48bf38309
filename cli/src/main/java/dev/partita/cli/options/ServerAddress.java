package dev.partita.cli.options;

import dev.partita.client.AwsProfile;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the server if no option gives its address: as the AWS CLI does, but the last resort is this
 * machine.
 *
 * <p>Source: {@code ConfiguredEndpointProvider} in botocore.
 */
public final class ServerAddress {
  /** The server if nothing names one. */
  public static final String DEFAULT = "http://127.0.0.1:8000";

  /** The help for {@code --endpoint}. */
  public static final String HELP =
      "The server. Default: AWS_ENDPOINT_URL_DYNAMODB, AWS_ENDPOINT_URL, that of the AWS profile,"
          + " or "
          + DEFAULT
          + ".";

  private ServerAddress() {}

  /**
   * The address in the variables, or else in the profile.
   *
   * @throws IOException if the profile is unusable; the message is for the user
   */
  public static Optional<String> configured(ProfileChoice chosen) throws IOException {
    Map<String, String> environment = chosen.environment();
    Optional<AwsProfile> profile = chosen.profile();
    if (variable(environment, "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS")
        .or(() -> chosen.setting("ignore_configured_endpoint_urls"))
        .filter("true"::equalsIgnoreCase)
        .isPresent()) {
      return Optional.empty();
    }
    Optional<String> address =
        variable(environment, "AWS_ENDPOINT_URL_DYNAMODB")
            .or(() -> variable(environment, "AWS_ENDPOINT_URL"))
            .map(given -> withoutOwnAccount(given, environment));
    return address.isPresent() || profile.isEmpty() ? address : profile.get().dynamoDbEndpoint();
  }

  static Optional<String> variable(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  static URI parse(String address) throws IOException {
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
