package dev.partita.cli.options;

import dev.partita.client.AwsProfile;
import dev.partita.client.Credentials;
import dev.partita.client.ServerTrust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Completes the options of a command from the variables and the AWS profiles. Each option is null
 * if it was not given.
 */
record ServerChoice(
    Map<String, String> environment,
    @Nullable String region,
    @Nullable String profile,
    @Nullable Path credentialsFile,
    @Nullable Path caCertificate,
    boolean unsigned) {
  static final String PROFILE_HELP =
      "The AWS profile with the keys. Default: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY,"
          + " else AWS_PROFILE.";
  static final String CREDENTIALS_HELP =
      "An AWS credentials file with the keys, such as administrator.credentials.";
  static final String CA_HELP =
      "The PEM certificates to trust for https://. Default: the system's and AWS_CA_BUNDLE.";

  /**
   * How to sign.
   *
   * @param profileAddress the endpoint in the profile that {@code --profile} names
   */
  record Signing(String region, Optional<Credentials> keys, Optional<String> profileAddress) {}

  /**
   * Finds the region and the keys for a server.
   *
   * @throws IOException with a message for the user
   */
  Signing signing(URI server) throws IOException {
    if (credentialsFile != null) {
      return fromFile(credentialsFile);
    }
    boolean isTls = "https".equals(server.getScheme());
    Optional<Credentials> keys = unsigned || profile != null ? Optional.empty() : variableKeys();
    Optional<String> named = Optional.ofNullable(profile).or(() -> variable("AWS_PROFILE"));
    if (named.isEmpty() && !isTls) {
      return new Signing(region(Optional.empty()), keys, Optional.empty());
    }
    String name = named.orElse("default");
    boolean needsKeys = !unsigned && keys.isEmpty();
    try {
      Optional<AwsProfile> found = AwsProfile.find(name, environment);
      if (found.isEmpty() && named.isPresent()) {
        throw new IOException("there is no AWS profile " + named.get());
      }
      String chosen = region(found);
      return new Signing(
          chosen,
          needsKeys && found.isPresent()
              ? Optional.of(found.get().credentials(chosen).withSource("the AWS profile " + name))
              : keys,
          profile == null
              ? Optional.empty()
              : found.flatMap(settings -> settings.setting("endpoint_url")));
    } catch (IOException failed) {
      if (profile != null || (needsKeys && isTls && named.isPresent())) {
        throw failed;
      }
      // A profile that is meant for AWS must not keep commands from reaching a local server.
      if (needsKeys) {
        LoggerFactory.getLogger(ServerOptions.class)
            .warn("requests are not signed: {}", failed.getMessage());
      }
      return new Signing(region(Optional.empty()), keys, Optional.empty());
    }
  }

  /** Reads only this file, so that no setting in {@code ~/.aws} changes what it means. */
  private Signing fromFile(Path file) throws IOException {
    if (unsigned) {
      throw new IOException("--credentials and --unsigned exclude each other");
    }
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IOException(
          "failed to read the credentials file "
              + file
              + (Files.isRegularFile(file) ? ": permission denied" : ": no such file"));
    }
    String name = profile == null ? "default" : profile;
    Optional<AwsProfile> found =
        AwsProfile.find(
            name, Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toAbsolutePath().toString()));
    if (found.isEmpty()) {
      throw new IOException(file + " has no profile [" + name + "]");
    }
    String chosen = region(found);
    Credentials keys = found.get().credentials(chosen).withSource("[" + name + "] in " + file);
    return new Signing(chosen, Optional.of(keys), Optional.empty());
  }

  /** The authorities to trust; empty for the platform's. */
  Optional<ServerTrust> trust(boolean isTls) throws IOException {
    if (caCertificate != null) {
      if (!isTls) {
        throw new IOException("--ca-cert needs an https:// endpoint");
      }
      return Optional.of(ServerTrust.only(caCertificate));
    }
    Optional<String> bundle = variable("AWS_CA_BUNDLE");
    return isTls && bundle.isPresent()
        ? Optional.of(ServerTrust.withPlatform(Path.of(bundle.get())))
        : Optional.empty();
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
                .map(secret -> new Credentials(id, secret, variable("AWS_SESSION_TOKEN"))))
        .map(keys ->
            keys.withSource(
                "AWS_ACCESS_KEY_ID; unset it, or use --credentials FILE or --profile NAME"));
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }
}
