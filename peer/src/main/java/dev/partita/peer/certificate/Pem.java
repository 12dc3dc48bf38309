package dev.partita.peer.certificate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    List<X509Certificate> found = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] content : contents(CERTIFICATE, text)) {
        if (factory.generateCertificate(new ByteArrayInputStream(content))
            instanceof X509Certificate certificate) {
          found.add(certificate);
        }
      }
    } catch (GeneralSecurityException | IllegalArgumentException broken) {
      throw new IOException("has a malformed certificate", broken);
    }
    if (found.isEmpty()) {
      throw new IOException("has no certificate in PEM");
    }
    return found;
  }

  /**
   * The private key in a text.
   *
   * @param publicKey what it has to fit
   * @throws IOException if there is none that fits; the message follows the name of the file
   */
  public static PrivateKey privateKey(byte[] text, PublicKey publicKey) throws IOException {
    List<byte[]> contents = contents(PRIVATE_KEY, text);
    if (contents.isEmpty()) {
      throw new IOException("has no private key in PEM, PKCS#8, without a password");
    }
    try {
      PrivateKey key =
          KeyFactory.getInstance(publicKey.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(contents.getFirst()));
      if (fit(key, publicKey)) {
        return key;
      }
    } catch (GeneralSecurityException | IllegalArgumentException broken) {
      throw new IOException("has a private key that does not match the certificate", broken);
    }
    throw new IOException("has a private key that does not match the certificate");
  }

  private static boolean fit(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
    String algorithm = key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
    byte[] text = "partita".getBytes(StandardCharsets.US_ASCII);
    Signature signing = Signature.getInstance(algorithm);
    signing.initSign(key);
    signing.update(text);
    Signature verifying = Signature.getInstance(algorithm);
    verifying.initVerify(publicKey);
    verifying.update(text);
    return verifying.verify(signing.sign());
  }

  private static List<byte[]> contents(String label, byte[] text) {
    Matcher block =
        Pattern.compile("-----BEGIN " + label + "-----([A-Za-z0-9+/=\\s]*)-----END " + label)
            .matcher(new String(text, StandardCharsets.ISO_8859_1));
    List<byte[]> found = new ArrayList<>();
    while (block.find()) {
      found.add(Base64.getMimeDecoder().decode(block.group(1)));
    }
    return found;
  }
}
