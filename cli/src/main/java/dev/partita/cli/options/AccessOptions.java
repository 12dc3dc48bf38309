package dev.partita.cli.options;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The keys and the trust of a command that uses the admin API. Subcommands inherit the options. */
public final class AccessOptions {
  private final Map<String, String> environment;

  @Option(
      names = "--credentials",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = ServerChoice.CREDENTIALS_HELP)
  private @Nullable Path credentials;

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = ServerChoice.PROFILE_HELP)
  private @Nullable String profile;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = "The region, if the server has several.")
  private @Nullable String region;

  @Option(
      names = "--ca-cert",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = ServerChoice.CA_HELP)
  private @Nullable Path caCertificate;

  /** Creates options whose defaults come from these variables. */
  public AccessOptions(Map<String, String> environment) {
    this.environment = environment;
  }

  /** Whether the variables or the profile name a server. */
  public boolean namesServer() throws IOException {
    return ServerAddress.configured(ProfileChoice.find(environment, profile, credentials))
        .isPresent();
  }

  /**
   * A client that signs its requests if there are keys.
   *
   * @param server null for that of the variables or the profile
   * @throws IOException if a file or profile is unusable; the message is for the user
   */
  public AdminClient client(@Nullable URI server) throws IOException {
    return client(server, null, null);
  }

  /** Like {@link #client(URI)}, with files to use if no option names others. */
  public AdminClient client(
      @Nullable URI server, @Nullable Path usualKeys, @Nullable Path usualAuthority)
      throws IOException {
    ServerChoice choice =
        new ServerChoice(
            environment,
            region,
            profile,
            credentials == null && profile == null ? usualKeys : credentials,
            caCertificate == null ? usualAuthority : caCertificate,
            /* unsigned= */ false);
    ServerChoice.Server found = choice.resolve(server, /* alsoUsesTls= */ false);
    return new AdminClient(
        found.address(),
        found.region(),
        region == null ? AdminClient.RegionUse.SIGNATURE : AdminClient.RegionUse.PARAMETER,
        found.keys(),
        found.trust());
  }
}
