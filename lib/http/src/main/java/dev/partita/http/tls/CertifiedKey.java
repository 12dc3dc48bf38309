package dev.partita.http.tls;

import dev.partita.base.secret.PemReader;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A certificate chain and the private key of its first certificate. */
record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {

  /**
   * Parses and checks the contents of {@code files}.
   *
   * @throws IOException with the name of the file and the reason
   */
  static CertifiedKey parse(TlsFiles files, String certificates, String key, @Nullable Instant now)
      throws IOException {
    List<X509Certificate> chain;
    try {
      chain = chain(certificates);
      checkDates(chain.getFirst(), now);
    } catch (IOException invalid) {
      throw new IOException(files.certificate() + ": " + invalid.getMessage(), invalid);
    }
    try {
      return new CertifiedKey(
          chain, PemReader.privateKey(complete(key), chain.getFirst().getPublicKey()));
    } catch (IOException invalid) {
      throw new IOException(files.key() + ": " + invalid.getMessage(), invalid);
    }
  }

  private static List<X509Certificate> chain(String text) throws IOException {
    return PemReader.certificates(complete(text));
  }

  /** Refuses a file that is still being written. */
  private static String complete(String text) throws IOException {
    if (text.lastIndexOf("-----BEGIN") > text.lastIndexOf("-----END")) {
      throw new IOException("the file is incomplete");
    }
    return text;
  }

  private static void checkDates(X509Certificate certificate, @Nullable Instant now)
      throws IOException {
    if (now == null) {
      return;
    }
    Instant begin = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (now.isBefore(begin)) {
      throw new IOException("the certificate is not valid before " + begin);
    }
    if (now.isAfter(end)) {
      throw new IOException("the certificate expired at " + end);
    }
  }

  /** When the server's own certificate expires. */
  Instant end() {
    return chain.getFirst().getNotAfter().toInstant();
  }

  @Override
  public String toString() {
    return chain.getFirst().getSubjectX500Principal().toString();
  }
}
