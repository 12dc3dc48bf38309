package dev.partita.cli.options;

import dev.partita.server.admin.AdminEndpoint;
import dev.partita.server.region.RegionSelector;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Objects;

/** The region of a command that was given none. */
final class HomeRegion {
  private static final String DEFAULT = "us-east-1";
  private static final int WAIT_MILLIS_MAX = 2_000;

  private HomeRegion() {}

  /**
   * The home region of a server whose {@code --regions} lack us-east-1; otherwise us-east-1. It
   * asks only over plain HTTP, so never AWS.
   */
  static String of(URI server) {
    if (!"http".equals(server.getScheme()) || server.getHost() == null) {
      return DEFAULT;
    }
    URI health = server.resolve(AdminEndpoint.PATH + "health/live?region=" + DEFAULT);
    try {
      HttpURLConnection connection = (HttpURLConnection) health.toURL().openConnection();
      connection.setConnectTimeout(WAIT_MILLIS_MAX);
      connection.setReadTimeout(WAIT_MILLIS_MAX);
      connection.setInstanceFollowRedirects(false);
      String home = connection.getHeaderField(RegionSelector.HOME_HEADER);
      connection.disconnect();
      return Objects.requireNonNullElse(home, DEFAULT);
    } catch (IOException unreachable) {
      return DEFAULT; // The command's first request reports it.
    }
  }
}
