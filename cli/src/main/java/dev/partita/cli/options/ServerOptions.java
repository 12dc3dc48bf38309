package dev.partita.cli.options;

import dev.partita.client.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for a server's address and for signatures. */
public final class ServerOptions {
  private final Map<String, String> environment;

  @Option(names = "--endpoint", paramLabel = "URL", description = ServerAddress.HELP)
  private @Nullable String address;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "Default: AWS_REGION, AWS_DEFAULT_REGION, the profile's or us-east-1.")
  private @Nullable String region;

  @Option(names = "--profile", paramLabel = "NAME", description = ServerChoice.PROFILE_HELP)
  private @Nullable String profile;

  @Option(names = "--credentials", paramLabel = "FILE", description = ServerChoice.CREDENTIALS_HELP)
  private @Nullable Path credentials;

  @Option(names = "--ca-cert", paramLabel = "FILE", description = ServerChoice.CA_HELP)
  private @Nullable Path caCertificate;

  @Option(
      names = "--unsigned",
      description = "Sends a fixed Authorization header, even if there are keys.")
  private boolean unsigned;

  /** Creates options whose defaults come from these variables. */
  public ServerOptions(Map<String, String> environment) {
    this.environment = environment;
  }

  /** Creates options with these values. All but the address are empty for their defaults. */
  public ServerOptions(
      Map<String, String> environment,
      String address,
      String region,
      String profile,
      String credentials,
      String caCertificate) {
    this(environment);
    this.address = address;
    this.region = region.isEmpty() ? null : region;
    this.profile = profile.isEmpty() ? null : profile;
    this.credentials = credentials.isEmpty() ? null : Path.of(credentials);
    this.caCertificate = caCertificate.isEmpty() ? null : Path.of(caCertificate);
  }

  /**
   * Reads the options, the variables and the AWS profile.
   *
   * @throws IllegalArgumentException if one is invalid; the message is for the user
   */
  public Endpoint read() {
    return read(/* alsoUsesTls= */ false);
  }

  /** Like {@link #read()}, for a command that may use TLS for another connection. */
  public Endpoint read(boolean alsoUsesTls) {
    URI given = address == null ? null : URI.create(address);
    ServerChoice choice =
        new ServerChoice(environment, region, profile, credentials, caCertificate, unsigned);
    try {
      ServerChoice.Server server = choice.resolve(given, alsoUsesTls);
      String signed = server.isRegionChosen() ? server.region() : HomeRegion.of(server.address());
      return new Endpoint(server.address(), signed, server.keys(), server.trust());
    } catch (IOException failed) {
      throw new IllegalArgumentException(failed.getMessage(), failed);
    }
  }

  /** The given options, to repeat them in a displayed command; may be empty. */
  public String repeated() {
    return (address == null ? "" : " --endpoint " + address)
        + (region == null ? "" : " --region " + region)
        + (profile == null ? "" : " --profile " + profile)
        + (credentials == null ? "" : " --credentials " + credentials)
        + (caCertificate == null ? "" : " --ca-cert " + caCertificate)
        + (unsigned ? " --unsigned" : "");
  }
}
