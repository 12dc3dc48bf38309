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
      "The AWS profile with the keys, endpoint and region. Default: AWS_PROFILE, whose keys yield"
          + " to AWS_ACCESS_KEY_ID.";
  static final String CREDENTIALS_HELP =
      "An AWS credentials file with the keys, such as administrator.credentials.";
  static final String CA_HELP =
      "The PEM certificates to trust for https://. Default: the system's and AWS_CA_BUNDLE.";

  /** A server, and how to reach it. Without a trust, the platform's authorities apply. */
  record Server(
      URI address,
      String region,
      boolean isRegionChosen,
      Optional<Credentials> keys,
      Optional<ServerTrust> trust) {}

  /**
   * Finds everything that the options leave open.
   *
   * @param given the address of the option
   * @param alsoUsesTls whether the command uses TLS for another connection
   * @throws IOException with a message for the user
   */
  Server resolve(@Nullable URI given, boolean alsoUsesTls) throws IOException {
    Optional<AwsProfile> inFile =
        credentialsFile == null ? Optional.empty() : Optional.of(fromFile(credentialsFile));
    ProfileChoice chosen = ProfileChoice.find(environment, profile, credentialsFile);
    URI address =
        given != null
            ? given
            : ServerAddress.parse(ServerAddress.configured(chosen).orElse(ServerAddress.DEFAULT));
    boolean isTls = "https".equals(address.getScheme());
    Optional<String> named =
        region(inFile.flatMap(file -> file.setting("region")).or(() -> chosen.setting("region")));
    String signed = named.orElse("us-east-1");
    Optional<Credentials> keys =
        inFile.isPresent()
            ? Optional.of(
                inFile
                    .get()
                    .credentials(signed)
                    .withSource("[" + sectionName() + "] in " + credentialsFile))
            : keys(chosen, address, signed);
    return new Server(
        address, signed, named.isPresent(), keys, trust(chosen, isTls || alsoUsesTls));
  }

  private Optional<Credentials> keys(ProfileChoice chosen, URI address, String signed)
      throws IOException {
    Optional<Credentials> keys = unsigned || profile != null ? Optional.empty() : variableKeys();
    if (unsigned || keys.isPresent() || chosen.profile().isEmpty()) {
      return keys;
    }
    AwsProfile found = chosen.profile().get();
    // A default profile that is meant for AWS must not keep commands from reaching a local server.
    if (!chosen.isNamed()
        && !"https".equals(address.getScheme())
        && !found.dynamoDbEndpoint().equals(Optional.of(address.toString()))) {
      return Optional.empty();
    }
    try {
      return Optional.of(found.credentials(signed).withSource("the AWS profile " + chosen.name()));
    } catch (IOException failed) {
      if (chosen.isNamed()) {
        throw failed;
      }
      LoggerFactory.getLogger(ServerOptions.class)
          .warn("requests are not signed: {}", failed.getMessage());
      return Optional.empty();
    }
  }

  private String sectionName() {
    return profile == null ? "default" : profile;
  }

  /** Reads only this file, so that no setting in {@code ~/.aws} changes its keys. */
  private AwsProfile fromFile(Path file) throws IOException {
    if (unsigned) {
      throw new IOException("--credentials and --unsigned exclude each other");
    }
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IOException(
          "failed to read the credentials file "
              + file
              + (Files.isRegularFile(file) ? ": permission denied" : ": no such file"));
    }
    return AwsProfile.find(
            sectionName(), Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toAbsolutePath().toString()))
        .orElseThrow(() -> new IOException(file + " has no profile [" + sectionName() + "]"));
  }

  private Optional<ServerTrust> trust(ProfileChoice chosen, boolean isTls) throws IOException {
    if (caCertificate != null) {
      if (!isTls) {
        throw new IOException("--ca-cert needs an https:// endpoint");
      }
      return Optional.of(ServerTrust.only(caCertificate));
    }
    Optional<String> bundle = chosen.caBundle();
    return isTls && bundle.isPresent()
        ? Optional.of(ServerTrust.withPlatform(Path.of(bundle.get())))
        : Optional.empty();
  }

  private Optional<String> region(Optional<String> ofProfile) {
    return Optional.ofNullable(region)
        .or(() -> variable("AWS_REGION"))
        .or(() -> variable("AWS_DEFAULT_REGION"))
        .or(() -> ofProfile);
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
