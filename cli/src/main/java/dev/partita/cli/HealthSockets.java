package dev.partita.cli;

import dev.partita.client.ServerTrust;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS for {@code partita health}. A check without TLS does not load it. */
final class HealthSockets {
  private HealthSockets() {}

  /**
   * Starts TLS on a connected socket, and verifies the certificate and the host name.
   *
   * @param authority the only certificates to trust, or null
   * @param bundle certificates to trust besides the platform's; empty for none
   */
  static Socket verified(Socket socket, String host, @Nullable String authority, String bundle)
      throws IOException {
    SSLSocketFactory factory;
    if (authority != null) {
      factory = ServerTrust.only(Path.of(authority)).context().getSocketFactory();
    } else if (!bundle.isEmpty()) {
      factory = ServerTrust.withPlatform(Path.of(bundle)).context().getSocketFactory();
    } else {
      factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    }
    SSLSocket secure = (SSLSocket) factory.createSocket(socket, host, socket.getPort(), true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    return secure;
  }

  /**
   * Starts TLS with any certificate, as Kubernetes' probes do. Only for the server on loopback,
   * whose certificate rarely names that address: the check sends no secret.
   */
  static Socket unverified(Socket socket, String host) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new AnyCertificate()}, null);
      return context.getSocketFactory().createSocket(socket, host, socket.getPort(), true);
    } catch (GeneralSecurityException e) {
      throw new IOException("failed to set up TLS", e);
    }
  }

  private static final class AnyCertificate implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
