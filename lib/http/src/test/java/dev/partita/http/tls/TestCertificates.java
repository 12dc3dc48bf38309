package dev.partita.http.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Certificates for localhost from an intermediate authority, named after their key's format. */
public final class TestCertificates {
  private TestCertificates() {}

  static String text(String name) throws IOException {
    try (InputStream in = TestCertificates.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  /** Writes a pair to the same two files in {@code directory}. */
  public static TlsFiles write(Path directory, String name) throws IOException {
    TlsFiles files = new TlsFiles(directory.resolve("server.pem"), directory.resolve("server.key"));
    Files.writeString(files.certificate(), text(name + ".pem"));
    Files.writeString(files.key(), text(name + ".key"));
    Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-------"));
    return files;
  }

  /** A client that trusts only the root, and has no sessions to resume. */
  public static SSLContext client() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    byte[] root = text("authority.pem").getBytes(StandardCharsets.US_ASCII);
    store.setCertificateEntry(
        "root",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(root)));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
