package dev.partita.replication.ratis;

import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.jspecify.annotations.Nullable;

/**
 * Applies reloaded certificates to the Raft port. TLS verifies a peer only in a full handshake, not
 * on an open connection or a resumed session. So once the trusted CAs have changed, each caller's
 * certificate is verified again, and after any change this node reconnects to the others.
 */
final class TrustWatch {
  private static final String[] KEY_TYPES = {"EC", "RSA", "EdDSA"};

  private final PeerSecurity security;

  /** The callers verified since the CAs last changed; null if they never have. */
  private volatile @Nullable Set<X509Certificate> verified;

  // Confined to the ticks.
  private List<X509Certificate> authorities;
  private List<X509Certificate> ownChain;

  TrustWatch(PeerSecurity security) {
    this.security = security;
    this.authorities = authorities();
    this.ownChain = ownChain();
  }

  /**
   * Keeps outgoing connections from resuming TLS sessions, which would skip the trust manager. Must
   * precede the first use of gRPC; Ratis offers no option for it.
   */
  static void disableResumption() {
    System.setProperty(
        "org.apache.ratis.thirdparty.io.netty.handler.ssl.openssl.sessionCacheClient", "false");
  }

  private List<X509Certificate> authorities() {
    return security instanceof PeerSecurity.MutualTls tls
        ? List.of(tls.trust().getAcceptedIssuers())
        : List.of();
  }

  private List<X509Certificate> ownChain() {
    if (!(security instanceof PeerSecurity.MutualTls tls)) {
      return List.of();
    }
    String alias = tls.keys().chooseClientAlias(KEY_TYPES, null, null);
    return alias == null ? List.of() : List.of(tls.keys().getCertificateChain(alias));
  }

  /** Returns whether the certificates have changed since the last call. */
  boolean poll() {
    List<X509Certificate> nextAuthorities = authorities();
    List<X509Certificate> nextChain = ownChain();
    boolean hasNewAuthorities = !nextAuthorities.equals(authorities);
    boolean hasChanged = hasNewAuthorities || !nextChain.equals(ownChain);
    if (hasNewAuthorities) {
      verified = ConcurrentHashMap.newKeySet();
    }
    authorities = nextAuthorities;
    ownChain = nextChain;
    return hasChanged;
  }

  /** Whether the caller's certificate is still trusted. Any thread. */
  boolean trusts(ServerCall<?, ?> call) {
    Set<X509Certificate> known = verified;
    if (known == null || !(security instanceof PeerSecurity.MutualTls tls)) {
      return true;
    }
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    try {
      Certificate[] shown = session == null ? new Certificate[0] : session.getPeerCertificates();
      X509Certificate[] chain = Arrays.copyOf(shown, shown.length, X509Certificate[].class);
      if (chain.length == 0) {
        return false;
      }
      if (!known.contains(chain[0])) {
        tls.trust().checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        known.add(chain[0]);
      }
      return true;
    } catch (SSLPeerUnverifiedException | CertificateException _) {
      return false;
    }
  }
}
