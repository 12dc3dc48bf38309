package dev.partita.migrate.remote;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises the endpoints of AWS, which serves streams on another host. */
public final class AwsHosts {
  private static final Pattern AWS = Pattern.compile(".*\\.(amazonaws\\.com(\\.cn)?|api\\.aws)");
  private static final Pattern REGIONAL =
      Pattern.compile("dynamodb(-fips)?\\.([a-z0-9-]+)\\.(amazonaws\\.com(\\.cn)?|api\\.aws)");

  private AwsHosts() {}

  /** Whether AWS serves this address. */
  public static boolean isAws(URI address) {
    return AWS.matcher(host(address)).matches();
  }

  /** The region in a regional endpoint of AWS; otherwise empty. */
  public static String region(URI address) {
    Matcher host = REGIONAL.matcher(host(address));
    return host.matches() ? host.group(2) : "";
  }

  /** The address of the Streams API that belongs to an endpoint. */
  public static URI streams(URI address) {
    Matcher host = REGIONAL.matcher(host(address));
    if (!host.matches()) {
      return address;
    }
    String prefix = host.group(3).equals("api.aws") ? "streams-" : "streams.";
    return URI.create(address.getScheme() + "://" + prefix + host.group());
  }

  /** The address of another service in the region of a regional endpoint without FIPS. */
  static Optional<URI> service(URI address, String service) {
    Matcher host = REGIONAL.matcher(host(address));
    if (!host.matches() || host.group(1) != null) {
      return Optional.empty();
    }
    String domain = host.group(3).equals("api.aws") ? "amazonaws.com" : host.group(3);
    return Optional.of(URI.create("https://%s.%s.%s".formatted(service, host.group(2), domain)));
  }

  private static String host(URI address) {
    return String.valueOf(address.getHost()).toLowerCase(Locale.ROOT);
  }
}
