package dev.partita.http;

import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The host in a Host header or an origin: a name or an address in lower case, without port and
 * brackets; empty if there is none.
 *
 * <p>A web page can make its own name point to this machine (DNS rebinding), and would then look
 * like a local page. The name itself reveals it, so a server checks by which names it is called.
 */
public record HostName(String text) {

  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:\\[([^\\[\\]]*)]|([^\\[\\]:@/\\s]*))(?::[0-9]*)?");

  /**
   * The host in {@code host[:port]}, the form used in Host headers and after {@code ://} in
   * origins; empty if the text has another form.
   */
  public static HostName of(String hostAndPort) {
    Matcher matcher = HOST_AND_PORT.matcher(hostAndPort.strip().toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      return new HostName("");
    }
    String address = matcher.group(1);
    return new HostName(address == null ? matcher.group(2) : address);
  }

  /** Whether it always means the local machine, whatever a name server says. */
  public boolean isLoopback() {
    if (text.equals("localhost") || text.endsWith(".localhost")) {
      return true;
    }
    InetAddress address = address();
    return address != null && (address.isLoopbackAddress() || address.isAnyLocalAddress());
  }

  /** Whether it is an address and not a name. */
  public boolean isAddress() {
    return address() != null;
  }

  /** Whether it is a name that cannot be registered: a single label, or a name below .internal. */
  public boolean isUnregistrable() {
    return !text.isEmpty()
        && address() == null
        && (text.indexOf('.') < 0 || text.endsWith(".internal"));
  }

  private @Nullable InetAddress address() {
    try {
      return text.isEmpty() ? null : InetAddress.ofLiteral(text);
    } catch (IllegalArgumentException isName) {
      return null;
    }
  }
}
