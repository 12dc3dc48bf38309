package dev.partita.http.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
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
      return new CertifiedKey(chain, PemKey.read(key, chain.getFirst().getPublicKey()));
    } catch (IOException invalid) {
      throw new IOException(files.key() + ": " + invalid.getMessage(), invalid);
    }
  }

  private static List<X509Certificate> chain(String text) throws IOException {
    List<X509Certificate> chain = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] block : PemBlocks.read("CERTIFICATE", text)) {
        chain.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
      }
    } catch (CertificateException malformed) {
      throw new IOException("the certificate is malformed", malformed);
    }
    if (chain.isEmpty()) {
      throw new IOException("no certificate in PEM format");
    }
    return chain;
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
