package dev.partita.server.region;

import dev.partita.peer.certificate.CertificateFiles;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a node reaches other regions, and they reach it.
 *
 * @param listen where this node accepts links; may be unresolved
 * @param addresses of the other regions' nodes; a region may have several
 * @param certificates the directory with the files of {@code partita cert region}
 */
public record LinkSettings(InetSocketAddress listen, List<Address> addresses, Path certificates) {
  /** The default port of links. */
  public static final int PORT_DEFAULT = 8200;

  /** The file name of the regions' certificate authority, without its extension. */
  public static final String AUTHORITY = "regions.authority";

  private static final int REGIONS_MAX = 15;
  private static final int ADDRESSES_MAX = 64;
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:\\[([0-9a-fA-F:.]+)]|([A-Za-z0-9._-]+))(?::([0-9]{1,5}))?");

  /**
   * A node of another region.
   *
   * @param address unresolved: its name is looked up at each attempt to connect
   */
  public record Address(String region, InetSocketAddress address) {
    /**
     * Parses {@code region=host} or {@code region=host:port}.
     *
     * @throws IllegalArgumentException with a message for the operator
     */
    public static Address parse(String text) {
      int equals = text.indexOf('=');
      if (equals < 0) {
        throw new IllegalArgumentException("'" + text + "' is not region=host:port");
      }
      return new Address(text.substring(0, equals), parseAddress(text.substring(equals + 1)));
    }
  }

  /** Copies the list. */
  public LinkSettings {
    addresses = List.copyOf(addresses);
  }

  /**
   * Parses {@code host} or {@code host:port} without resolving it.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  public static InetSocketAddress parseAddress(String text) {
    Matcher parts = HOST_AND_PORT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("'" + text + "' is not host or host:port");
    }
    int port = parts.group(3) == null ? PORT_DEFAULT : Integer.parseInt(parts.group(3));
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("'" + text + "' has port " + port + ", not 1 to 65535");
    }
    return InetSocketAddress.createUnresolved(
        parts.group(1) == null ? parts.group(2) : parts.group(1), port);
  }

  /** The other regions, sorted by name. */
  public List<String> regions() {
    return addresses.stream().map(Address::region).distinct().sorted().toList();
  }

  /** The files with which {@code region} identifies itself. */
  public CertificateFiles files(String region) {
    return new CertificateFiles(
        certificates.resolve(AUTHORITY + ".pem"),
        certificates.resolve(region + ".pem"),
        certificates.resolve(region + ".key"));
  }

  List<String> errors(String home) {
    List<String> errors = new ArrayList<>();
    if (addresses.isEmpty() || addresses.size() > ADDRESSES_MAX || regions().size() > REGIONS_MAX) {
      errors.add(
          "links must have 1 to %d addresses of at most %d regions"
              .formatted(ADDRESSES_MAX, REGIONS_MAX));
    }
    if (regions().contains(home)) {
      errors.add("links names this server's own region, " + home + "; list only the others");
    }
    if (addresses.stream().map(Address::address).distinct().count() < addresses.size()) {
      errors.add("links has an address twice");
    }
    return errors;
  }
}
