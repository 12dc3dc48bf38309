package dev.partita.peer.authority;

import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import dev.partita.peer.certificate.CertificateName;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** Whoever says which nodes belong to a cluster: a certificate and its key, on curve P-256. */
public final class ClusterAuthority {
  /** A certificate is valid from so long ago, as the clocks of nodes differ. */
  private static final Duration CLOCKS_DIFFER = Duration.ofHours(1);

  private static final int SERIAL_BITS = 120;
  private static final int HOST_LENGTH_MAX = 253;
  private static final Pattern DNS_NAME =
      Pattern.compile("(\\*\\.)?[A-Za-z0-9-]{1,63}(\\.[A-Za-z0-9-]{1,63})*");

  private final X509Certificate certificate;
  private final PrivateKey key;
  private final CertificateName name;

  /** A certificate and its private key. */
  public record Issued(X509Certificate certificate, PrivateKey key) {}

  /**
   * One that exists.
   *
   * @throws IOException if the certificate is not that of an authority; the message follows the
   *     name of its file
   */
  public ClusterAuthority(X509Certificate certificate, PrivateKey key) throws IOException {
    this.certificate = certificate;
    this.key = key;
    CertificateName found = CertificateName.of(certificate);
    if (found == null || found.node() != null || certificate.getBasicConstraints() < 0) {
      throw new IOException("is not the certificate of a cluster's authority");
    }
    this.name = found;
  }

  /** A new one. */
  public static Issued found(ClusterId cluster, Instant now, Duration validity) {
    CertificateName name = new CertificateName(cluster, null);
    try {
      KeyPair pair = newPair();
      X509Certificate certificate =
          new Request(name, pair, now.minus(CLOCKS_DIFFER), now.plus(validity))
              .sign(subject(name), pair.getPrivate());
      return new Issued(certificate, pair.getPrivate());
    } catch (GeneralSecurityException | OperatorCreationException | IOException impossible) {
      throw new IllegalStateException("Cannot make a certificate", impossible);
    }
  }

  /** The cluster whose nodes get certificates here. */
  public ClusterId cluster() {
    return name.cluster();
  }

  /** When it ends, and with it all that it has issued. */
  public Instant end() {
    return certificate.getNotAfter().toInstant();
  }

  /** A new key for a node, and a certificate that does not outlast this authority. */
  public Issued issue(NodeId node, Instant now, Duration validity) {
    Instant end = now.plus(validity);
    Instant last = end();
    try {
      KeyPair pair = newPair();
      CertificateName nodeName = new CertificateName(name.cluster(), node);
      X509Certificate issued =
          new Request(nodeName, pair, now.minus(CLOCKS_DIFFER), end.isBefore(last) ? end : last)
              .sign(certificate.getSubjectX500Principal(), key);
      return new Issued(issued, pair.getPrivate());
    } catch (GeneralSecurityException | OperatorCreationException | IOException impossible) {
      throw new IllegalStateException("Cannot make a certificate", impossible);
    }
  }

  /**
   * A new key and a certificate that a server shows to clients. It names no node, so other nodes do
   * not accept it.
   *
   * @param hosts the DNS names and IP addresses that clients use
   * @throws IllegalArgumentException if a host is neither
   */
  public Issued issueServer(List<String> hosts, Instant now, Duration validity) {
    GeneralNames names =
        new GeneralNames(hosts.stream().map(ClusterAuthority::host).toArray(GeneralName[]::new));
    Instant end = now.plus(validity);
    try {
      KeyPair pair = newPair();
      JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
      X509v3CertificateBuilder builder =
          new JcaX509v3CertificateBuilder(
                  certificate.getSubjectX500Principal(),
                  serialNumber(),
                  Date.from(now.minus(CLOCKS_DIFFER)),
                  Date.from(end.isBefore(end()) ? end : end()),
                  new X500Principal("OU=server, O=Partita cluster " + name.cluster()),
                  pair.getPublic())
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
              .addExtension(
                  Extension.extendedKeyUsage,
                  false,
                  new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
              .addExtension(Extension.subjectAlternativeName, false, names)
              .addExtension(
                  Extension.subjectKeyIdentifier,
                  false,
                  identifiers.createSubjectKeyIdentifier(pair.getPublic()))
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  identifiers.createAuthorityKeyIdentifier(certificate.getPublicKey()));
      return new Issued(signed(builder, key), pair.getPrivate());
    } catch (GeneralSecurityException | OperatorCreationException | IOException impossible) {
      throw new IllegalStateException("Cannot make a certificate", impossible);
    }
  }

  private static GeneralName host(String host) {
    if (IPAddress.isValid(host)) {
      return new GeneralName(GeneralName.iPAddress, host);
    }
    if (host.length() > HOST_LENGTH_MAX || !DNS_NAME.matcher(host).matches()) {
      throw new IllegalArgumentException("not a host name or an IP address: " + host);
    }
    return new GeneralName(GeneralName.dNSName, host);
  }

  private static BigInteger serialNumber() {
    return new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(SERIAL_BITS);
  }

  private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey issuersKey)
      throws GeneralSecurityException, OperatorCreationException {
    return new JcaX509CertificateConverter()
        .getCertificate(
            builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuersKey)));
  }

  private static KeyPair newPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  private static X500Principal subject(CertificateName name) {
    NodeId node = name.node();
    return new X500Principal(
        "CN=" + (node == null ? "authority" : node) + ", O=Partita cluster " + name.cluster());
  }

  /** What is to stand in a certificate. */
  private record Request(CertificateName name, KeyPair pair, Instant begin, Instant end) {
    X509Certificate sign(X500Principal issuer, PrivateKey issuersKey)
        throws GeneralSecurityException, OperatorCreationException, IOException {
      boolean isAuthority = name.node() == null;
      X509v3CertificateBuilder builder =
          new JcaX509v3CertificateBuilder(
                  issuer,
                  serialNumber(),
                  Date.from(begin),
                  Date.from(end),
                  subject(name),
                  pair.getPublic())
              .addExtension(
                  Extension.basicConstraints,
                  true,
                  isAuthority ? new BasicConstraints(0) : new BasicConstraints(false))
              .addExtension(
                  Extension.keyUsage,
                  true,
                  new KeyUsage(isAuthority ? KeyUsage.keyCertSign : KeyUsage.digitalSignature))
              .addExtension(
                  Extension.subjectAlternativeName,
                  false,
                  new GeneralNames(
                      new GeneralName(GeneralName.uniformResourceIdentifier, name.uri())));
      if (isAuthority) {
        // Clients that verify strictly, such as Python's, require it of a server's authority.
        builder.addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
      } else {
        builder.addExtension(
            Extension.extendedKeyUsage,
            false,
            new ExtendedKeyUsage(
                new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}));
      }
      return signed(builder, issuersKey);
    }
  }
}
