package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import dev.partita.server.admin.response.CopyLimit;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code partita cluster copy-rate}. */
@Command(
    name = "copy-rate",
    description = "Shows or sets how fast each replica is copied, including running copies.")
final class CopyRateCommand extends GrowthSubcommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "SIZE",
      description = "Bytes per second, such as 400M; at least 1M.")
  private @Nullable String rate;

  @Override
  void run(AdminClient client) throws IOException {
    CopyLimit limit =
        client.post(
            "cluster/copy-rate", rate == null ? Map.of() : Map.of("Rate", rate), CopyLimit.class);
    out()
        .printf(
            Locale.ROOT,
            "each replica is copied at up to %.1f MiB/s%n",
            limit.bytesPerSecond() / (double) (1 << 20));
  }
}
