package dev.partita.cli.options;

import dev.partita.client.AwsProfile;
import dev.partita.client.Credentials;
import dev.partita.client.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** The options for a server's address and for signatures. */
public final class ServerOptions {
  private final Map<String, String> environment;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description =
          "The server. Default: AWS_ENDPOINT_URL_DYNAMODB, AWS_ENDPOINT_URL or"
              + " http://127.0.0.1:8000.")
  private @Nullable String address;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "Default: AWS_REGION, AWS_DEFAULT_REGION, the profile's or us-east-1.")
  private @Nullable String region;

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description =
          "The AWS profile with the keys. Default: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY,"
              + " else AWS_PROFILE.")
  private @Nullable String profile;

  @Option(
      names = "--unsigned",
      description = "Sends a fixed Authorization header, even if there are keys.")
  private boolean unsigned;

  /** Creates options whose defaults come from these variables. */
  public ServerOptions(Map<String, String> environment) {
    this.environment = environment;
  }

  /**
   * Reads the options, the variables and the AWS profile.
   *
   * @throws IllegalArgumentException if one is invalid; the message is for the user
   */
  public Endpoint read() {
    URI server = URI.create(address == null ? ServerAddress.of(environment) : address);
    boolean isTls = "https".equals(server.getScheme());
    Optional<Credentials> keys = unsigned || profile != null ? Optional.empty() : variableKeys();
    Optional<String> named = Optional.ofNullable(profile).or(() -> variable("AWS_PROFILE"));
    if (named.isEmpty() && !isTls) {
      return new Endpoint(server, region(Optional.empty()), keys);
    }
    boolean needsKeys = !unsigned && keys.isEmpty();
    try {
      Optional<AwsProfile> found = AwsProfile.find(named.orElse("default"), environment);
      if (found.isEmpty() && named.isPresent()) {
        throw new IOException("there is no AWS profile " + named.get());
      }
      String chosen = region(found);
      return new Endpoint(
          profile == null ? server : profileAddress(found).orElse(server),
          chosen,
          needsKeys && found.isPresent() ? Optional.of(found.get().credentials(chosen)) : keys);
    } catch (IOException failed) {
      if (profile != null || (needsKeys && isTls && named.isPresent())) {
        throw new IllegalArgumentException(failed.getMessage(), failed);
      }
      // A profile that is meant for AWS must not keep commands from reaching a local server.
      if (needsKeys) {
        LoggerFactory.getLogger(ServerOptions.class)
            .warn("requests are not signed: {}", failed.getMessage());
      }
      return new Endpoint(server, region(Optional.empty()), keys);
    }
  }

  /** The given options, to repeat them in a displayed command; may be empty. */
  public String repeated() {
    return (address == null ? "" : " --endpoint " + address)
        + (region == null ? "" : " --region " + region)
        + (profile == null ? "" : " --profile " + profile)
        + (unsigned ? " --unsigned" : "");
  }

  private Optional<URI> profileAddress(Optional<AwsProfile> found) {
    return address != null || ServerAddress.isSet(environment)
        ? Optional.empty()
        : found.flatMap(settings -> settings.setting("endpoint_url")).map(URI::create);
  }

  private String region(Optional<AwsProfile> found) {
    return Optional.ofNullable(region)
        .or(() -> variable("AWS_REGION"))
        .or(() -> variable("AWS_DEFAULT_REGION"))
        .or(() -> found.flatMap(settings -> settings.setting("region")))
        .orElse("us-east-1");
  }

  private Optional<Credentials> variableKeys() {
    return variable("AWS_ACCESS_KEY_ID")
        .flatMap(id ->
            variable("AWS_SECRET_ACCESS_KEY")
                .map(secret -> new Credentials(id, secret, variable("AWS_SESSION_TOKEN"))));
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }
}
