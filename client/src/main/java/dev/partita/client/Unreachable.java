package dev.partita.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import javax.net.ssl.SSLException;

/** Explains why a request did not reach its server. */
public final class Unreachable {
  private Unreachable() {}

  /**
   * Returns an exception to show instead of the JDK's own, whose message lacks the address, the
   * reason or both.
   */
  public static IOException explain(URI address, Exception failure) {
    return new IOException(reason(address, failure), failure);
  }

  private static String reason(URI address, Exception failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
        String host = address.getHost() == null ? address.getAuthority() : address.getHost();
        return "unknown host " + host + " (" + address + ")";
      }
      if (cause instanceof SSLException && isPlain(cause)) {
        return address + " does not use TLS; try http:// instead of https://";
      }
    }
    if (failure instanceof ConnectException) {
      return "connection refused by " + address;
    }
    if (failure instanceof SocketTimeoutException) {
      return "no response from " + address + " in time";
    }
    String message = failure.getMessage();
    return "no response from "
        + address
        + ": "
        + (message == null ? failure.getClass().getSimpleName() : message);
  }

  /** Whether the server replied without TLS. This is how the JDK reports it. */
  private static boolean isPlain(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return message.contains("unrecognized SSL message") || message.contains("plaintext connection");
  }
}
