package dev.partita.base.secret;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads certificates and private keys from text (RFC 7468), in the forms that OpenSSL, certbot and
 * cert-manager write. The message of an exception follows the name of the file.
 */
public final class PemReader {
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;

  private PemReader() {}

  /**
   * All certificates in {@code text}, in which # begins a comment.
   *
   * @throws IOException if there is none, or one is malformed
   */
  public static List<X509Certificate> certificates(String text) throws IOException {
    String content = text.replaceAll("#[^\\r\\n]*", "");
    List<X509Certificate> found = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] block : blocks("CERTIFICATE", content)) {
        found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
      }
    } catch (GeneralSecurityException malformed) {
      throw new IOException("has a malformed certificate", malformed);
    }
    if (found.isEmpty()) {
      throw new IOException("has no certificate in PEM");
    }
    // A truncated, damaged or partly commented-out block was skipped.
    for (String boundary : List.of("-----BEGIN CERTIFICATE-----", "-----END CERTIFICATE-----")) {
      if (content.split(boundary, -1).length - 1 > found.size()) {
        throw new IOException("has a malformed certificate");
      }
    }
    return found;
  }

  /**
   * The private key of {@code publicKey}.
   *
   * @throws IOException if {@code text} does not contain it; the message shows nothing of the key
   */
  public static PrivateKey privateKey(String text, PublicKey publicKey) throws IOException {
    String signature =
        switch (publicKey.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
          default ->
              throw new IOException(
                  "must have an RSA, EC or EdDSA key, not " + publicKey.getAlgorithm());
        };
    try {
      PrivateKey key =
          KeyFactory.getInstance(publicKey.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(pkcs8(text, publicKey)));
      if (matches(signature, key, publicKey)) {
        return key;
      }
    } catch (GeneralSecurityException _) {
      // A key of another type or curve.
    }
    throw new IOException("has a private key that does not match the certificate");
  }

  private static byte[] pkcs8(String text, PublicKey publicKey) throws IOException {
    for (String label : List.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY")) {
      List<byte[]> blocks = blocks(label, text);
      if (!blocks.isEmpty()) {
        return label.equals("PRIVATE KEY") ? blocks.getFirst() : wrap(blocks.getFirst(), publicKey);
      }
    }
    if (text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("Proc-Type: 4,ENCRYPTED")) {
      throw new IOException("has a private key with a password; remove it with openssl pkey");
    }
    throw new IOException("has no private key in PEM");
  }

  /** The contents of all complete blocks with this label that hold only Base64. */
  private static List<byte[]> blocks(String label, String text) throws IOException {
    Matcher block =
        Pattern.compile("-----BEGIN " + label + "-----([A-Za-z0-9+/=\\s]*)-----END " + label)
            .matcher(text);
    List<byte[]> found = new ArrayList<>();
    while (block.find()) {
      try {
        found.add(Base64.getMimeDecoder().decode(block.group(1)));
      } catch (IllegalArgumentException _) {
        throw new IOException("has invalid Base64");
      }
    }
    return found;
  }

  /** PKCS #8 is the older forms' content after a version and the public key's algorithm. */
  private static byte[] wrap(byte[] key, PublicKey publicKey) {
    byte[] info = publicKey.getEncoded();
    int start = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.writeBytes(new byte[] {2, 1, 0});
    // The identifiers of RSA and of named curves are shorter than 128 bytes.
    content.writeBytes(Arrays.copyOfRange(info, start, start + 2 + (info[start + 1] & 0x7f)));
    content.writeBytes(der(OCTET_STRING, key));
    return der(SEQUENCE, content.toByteArray());
  }

  private static byte[] der(int tag, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int length = content.length;
    int lengthBytes = length < 128 ? 0 : Math.ceilDiv(32 - Integer.numberOfLeadingZeros(length), 8);
    out.write(lengthBytes == 0 ? length : 0x80 | lengthBytes);
    for (int i = lengthBytes - 1; i >= 0; i--) {
      out.write(length >>> (8 * i));
    }
    out.writeBytes(content);
    return out.toByteArray();
  }

  private static boolean matches(String algorithm, PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {
    byte[] sample = "partita".getBytes(StandardCharsets.US_ASCII);
    Signature signer = Signature.getInstance(algorithm);
    signer.initSign(key);
    signer.update(sample);
    Signature verifier = Signature.getInstance(algorithm);
    verifier.initVerify(publicKey);
    verifier.update(sample);
    return verifier.verify(signer.sign());
  }
}
