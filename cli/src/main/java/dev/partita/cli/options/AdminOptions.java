package dev.partita.cli.options;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** {@code --endpoint} and the {@link AccessOptions}. Subcommands inherit the options. */
public final class AdminOptions {
  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      scope = ScopeType.INHERIT,
      description = ServerAddress.HELP)
  private @Nullable URI endpoint;

  @Mixin private final AccessOptions access;

  /** Creates options whose defaults come from these variables. */
  public AdminOptions(Map<String, String> environment) {
    this.access = new AccessOptions(environment);
  }

  /**
   * The client of the server.
   *
   * @throws IOException if the address, a file or a profile is unusable; the message is for the
   *     user
   */
  public AdminClient client() throws IOException {
    return access.client(endpoint);
  }
}
