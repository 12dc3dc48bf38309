package dev.partita.cli;

import dev.partita.cli.SettingValues.Source;
import dev.partita.cli.SettingValues.Value;
import dev.partita.server.NodeConfiguration;
import dev.partita.server.region.LinkSettings;
import dev.partita.server.region.RegionSettings;
import dev.partita.server.setting.Setting;
import dev.partita.server.setting.Settings;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the settings {@code regions}, {@code links} and those that belong to them. */
final class RegionOptions {
  private RegionOptions() {}

  /**
   * Adds the other regions to an otherwise complete builder. Unless {@code region} is set, the home
   * region is the default region if it is listed, so that existing data keeps its ARNs, or else the
   * first.
   */
  static void apply(Map<Setting<?>, Value> values, NodeConfiguration.Builder builder)
      throws ConfigurationException {
    List<String> regions = list(value(values, Settings.REGIONS).text());
    LinkSettings links = links(values);
    if (regions.isEmpty() && links == null) {
      return;
    }
    Value home = value(values, Settings.REGION);
    if (home.source() == Source.DEFAULT && !regions.isEmpty() && !regions.contains(home.text())) {
      builder.region(regions.getFirst());
    }
    List<String> errors = builder.regions(new RegionSettings(regions, links)).build().errors();
    if (!errors.isEmpty()) {
      throw new ConfigurationException(errors);
    }
  }

  private static @Nullable LinkSettings links(Map<Setting<?>, Value> values)
      throws ConfigurationException {
    Value links = value(values, Settings.LINKS);
    Value listen = value(values, Settings.LINK_LISTEN);
    Value certificates = value(values, Settings.LINK_CERTIFICATES);
    if (links.text().isEmpty()) {
      for (Value part : List.of(listen, certificates)) {
        if (!part.text().isEmpty() && part.source().compareTo(links.source()) >= 0) {
          throw new ConfigurationException(List.of(part.name() + " needs --links"));
        }
      }
      return null;
    }
    if (certificates.text().isEmpty()) {
      throw new ConfigurationException(
          List.of(links.name() + " needs --link-certificates; see partita cert region"));
    }
    return new LinkSettings(
        listen.text().isEmpty()
            ? InetSocketAddress.createUnresolved(
                value(values, Settings.HOST).text(), LinkSettings.PORT_DEFAULT)
            : parse(listen, LinkSettings::parseAddress),
        parse(links, text -> list(text).stream().map(LinkSettings.Address::parse).toList()),
        parse(certificates, text -> Path.of(text)));
  }

  private static <T> T parse(Value value, Function<String, T> parser)
      throws ConfigurationException {
    try {
      return parser.apply(value.text());
    } catch (IllegalArgumentException wrong) {
      throw new ConfigurationException(List.of(value.name() + ": " + wrong.getMessage()));
    }
  }

  private static List<String> list(String text) {
    return text.isEmpty()
        ? List.of()
        : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
  }

  private static Value value(Map<Setting<?>, Value> values, Setting<?> setting) {
    return Objects.requireNonNull(values.get(setting));
  }

  /** Prints the start message's line about regions, if there are others. */
  static void greet(PrintWriter out, NodeConfiguration configuration) {
    RegionSettings settings = configuration.regions();
    if (settings == null) {
      return;
    }
    String home = configuration.region();
    LinkSettings links = settings.links();
    out.println(
        links == null
            ? "regions %s; the home region is %s"
                .formatted(String.join(", ", settings.served(home)), home)
            : "links %s to %s, on port %d"
                .formatted(home, String.join(", ", links.regions()), links.listen().getPort()));
  }
}
