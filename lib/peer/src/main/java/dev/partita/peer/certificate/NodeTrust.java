package dev.partita.peer.certificate;

import dev.partita.base.ClusterId;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Accepts every node of a cluster, and nobody else. An extended trust manager, because Java would
 * compare the certificate with the name of the host if this were a simple one.
 */
final class NodeTrust extends X509ExtendedTrustManager {
  private final ClusterId cluster;
  private final Supplier<ClusterTrust> trust;

  /** Asks for {@code trust} at each connection. */
  NodeTrust(ClusterId cluster, Supplier<ClusterTrust> trust) {
    this.cluster = cluster;
    this.trust = trust;
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    if (chain.length == 0) {
      throw new RefusedCertificateException("it has no certificate");
    }
    trust.get().check(chain[0]);
    CertificateName name = CertificateName.of(chain[0]);
    if (name == null || name.node() == null || !name.cluster().equals(cluster)) {
      throw new RefusedCertificateException("its certificate identifies no node of this cluster");
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkClientTrusted(
      X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(
      X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
      throws CertificateException {
    check(chain);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return trust.get().getAcceptedIssuers();
  }
}
