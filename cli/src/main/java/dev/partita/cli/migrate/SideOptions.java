package dev.partita.cli.migrate;

import dev.partita.client.Endpoint;
import dev.partita.migrate.state.Side;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say how to reach the two endpoints. */
final class SideOptions {
  private static final String KEYS = "Default: as for other commands.";

  @Option(names = "--from", paramLabel = "URL", description = "The source.")
  private String from = "";

  @Option(names = "--to", paramLabel = "URL", description = "The target.")
  private String to = "";

  @Option(
      names = "--from-profile",
      paramLabel = "NAME",
      description = "The AWS profile with the source's keys. " + KEYS)
  private String fromProfile = "";

  @Option(names = "--to-profile", paramLabel = "NAME", description = "The same for the target.")
  private String toProfile = "";

  @Option(
      names = "--from-credentials",
      paramLabel = "FILE",
      description = "An AWS credentials file with the source's keys.")
  private String fromCredentials = "";

  @Option(names = "--to-credentials", paramLabel = "FILE", description = "The same for the target.")
  private String toCredentials = "";

  @Option(
      names = "--from-region",
      paramLabel = "NAME",
      description = "Default: the region in the URL, or as for other commands.")
  private String fromRegion = "";

  @Option(names = "--to-region", paramLabel = "NAME", description = "The same for the target.")
  private String toRegion = "";

  @Option(
      names = "--from-ca-cert",
      paramLabel = "FILE",
      description = "The PEM certificates to trust for the source.")
  private String fromCa = "";

  @Option(names = "--to-ca-cert", paramLabel = "FILE", description = "The same for the target.")
  private String toCa = "";

  @Option(
      names = "--from-streams",
      paramLabel = "URL",
      description = "The source's Streams API. Default: --from, or AWS's host for that region.")
  private String fromStreams = "";

  @Option(names = "--to-streams", paramLabel = "URL", description = "The same for the target.")
  private String toStreams = "";

  /** Throws {@link IllegalArgumentException} if an address is invalid. */
  Side from() {
    return new Side(
        url(from),
        url(fromStreams),
        fromRegion,
        fromProfile,
        absolute(fromCredentials),
        absolute(fromCa));
  }

  /** Throws {@link IllegalArgumentException} if an address is invalid. */
  Side to() {
    return new Side(
        url(to), url(toStreams), toRegion, toProfile, absolute(toCredentials), absolute(toCa));
  }

  private static String url(String text) {
    if (!text.isEmpty()) {
      if (!text.matches("https?://.*")) {
        throw new IllegalArgumentException("an endpoint begins with http:// or https://: " + text);
      }
      var _ = new Endpoint(URI.create(text), "any", Optional.empty());
    }
    return text;
  }

  /** A later command may run in another directory. */
  static String absolute(String file) {
    return file.isEmpty() ? "" : Path.of(file).toAbsolutePath().normalize().toString();
  }
}
