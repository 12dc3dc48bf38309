package dev.partita.peer;

import dev.partita.peer.certificate.RefusedCertificateException;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Says in a few words why a connection failed. */
final class Failures {
  /** What the other side sends if it does not like a certificate; its log says why. */
  private static final Pattern CERTIFICATE_ALERT =
      Pattern.compile("fatal alert: (bad_|unsupported_)?certificate|fatal alert: unknown_ca");

  /** The node is down, or not there yet. */
  static final String NOTHING_LISTENS = "connection refused";

  static final String OWN_REFUSED = "it does not accept the certificate of this node";

  private Failures() {}

  /** Whether the other side, or what lies between, has just ended the connection. */
  static boolean isEndOfSocket(Throwable failure) {
    return failure instanceof IOException && !(failure instanceof SSLException);
  }

  static String text(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof RefusedCertificateException refused) {
        return Objects.requireNonNullElse(refused.getMessage(), "its certificate is not accepted");
      }
    }
    Throwable cause = failure.getCause() instanceof SSLException ssl ? ssl : failure;
    return switch (cause) {
      case UnknownHostException unknown -> "unknown host " + unknown.getMessage();
      case ConnectTimeoutException _ -> "no answer";
      case ConnectException _ -> NOTHING_LISTENS;
      case NotSslRecordException _ -> "it does not speak TLS";
      case SSLException ssl when CERTIFICATE_ALERT.matcher(ssl.getMessage()).find() -> OWN_REFUSED;
      case SSLException ssl -> "TLS failed: " + ssl.getMessage();
      case IOException io -> "connection lost: " + io.getMessage();
      default -> "the connection failed: " + cause;
    };
  }
}
