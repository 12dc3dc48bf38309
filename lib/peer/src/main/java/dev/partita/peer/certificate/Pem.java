package dev.partita.peer.certificate;

import dev.partita.base.secret.PemReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/** Certificates and private keys as text (RFC 7468). */
public final class Pem {
  private static final int COLUMNS = 64;
  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String PRIVATE_KEY = "PRIVATE KEY";

  private Pem() {}

  /** A certificate as text. */
  public static String of(X509Certificate certificate) throws GeneralSecurityException {
    return of(CERTIFICATE, certificate.getEncoded());
  }

  /** A private key as text: PKCS#8 without a password. */
  public static String of(PrivateKey key) {
    return of(PRIVATE_KEY, key.getEncoded());
  }

  private static String of(String label, byte[] content) {
    byte[] lineEnd = {'\n'};
    return "-----BEGIN "
        + label
        + "-----\n"
        + Base64.getMimeEncoder(COLUMNS, lineEnd).encodeToString(content)
        + "\n-----END "
        + label
        + "-----\n";
  }

  /**
   * All certificates in a text.
   *
   * @throws IOException if there is none; the message follows the name of the file
   */
  public static List<X509Certificate> certificates(byte[] text) throws IOException {
    return PemReader.certificates(new String(text, StandardCharsets.ISO_8859_1));
  }

  /**
   * The private key in a text.
   *
   * @param publicKey what it has to fit
   * @throws IOException if there is none that fits; the message follows the name of the file
   */
  public static PrivateKey privateKey(byte[] text, PublicKey publicKey) throws IOException {
    return PemReader.privateKey(new String(text, StandardCharsets.ISO_8859_1), publicKey);
  }
}
