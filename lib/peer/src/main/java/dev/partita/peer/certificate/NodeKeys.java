package dev.partita.peer.certificate;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Shows the one certificate of a node to everybody. */
final class NodeKeys extends X509ExtendedKeyManager {
  private static final String ALIAS = "node";

  private final Supplier<X509Certificate> certificate;
  private final Supplier<PrivateKey> key;

  /** Asks for both at each connection. */
  NodeKeys(Supplier<X509Certificate> certificate, Supplier<PrivateKey> key) {
    this.certificate = certificate;
    this.key = key;
  }

  /** Null if the other side wants a key of another kind. */
  private @Nullable String alias(String... keyTypes) {
    String own = certificate.get().getPublicKey().getAlgorithm();
    for (String keyType : keyTypes) {
      if (keyType.startsWith(own)) {
        return ALIAS;
      }
    }
    return null;
  }

  private String @Nullable [] aliases(String keyType) {
    String alias = alias(keyType);
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return aliases(keyType);
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return aliases(keyType);
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return alias(keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return alias(keyType);
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return alias(keyTypes);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return alias(keyType);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return new X509Certificate[] {certificate.get()};
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return key.get();
  }
}
