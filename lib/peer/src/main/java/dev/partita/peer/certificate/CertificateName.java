package dev.partita.peer.certificate;

import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Whom a certificate is for. It stands there as an alternative name that is a URI: {@code
 * partita://shop/node-1} for a node of the cluster {@code shop}, {@code partita://shop} for the
 * authority of that cluster.
 *
 * @param node null for an authority
 */
public record CertificateName(ClusterId cluster, @Nullable NodeId node) {
  /** Stands for the cluster in the certificates of links; the node is then a region. */
  public static final ClusterId REGIONS = new ClusterId("partita.regions");

  private static final Pattern URI = Pattern.compile("partita://([^/]+)(?:/([^/]+))?");
  private static final int TYPE_URI = 6;

  /** As it stands in certificates. */
  public String uri() {
    return "partita://" + cluster + (node == null ? "" : "/" + node);
  }

  /** Reads it from a certificate; null if that has none. */
  public static @Nullable CertificateName of(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      if (names != null) {
        for (List<?> name : names) {
          if (name.get(0).equals(TYPE_URI) && name.get(1) instanceof String uri) {
            Matcher parts = URI.matcher(uri);
            if (parts.matches()) {
              String node = parts.group(2);
              return new CertificateName(
                  new ClusterId(parts.group(1)), node == null ? null : new NodeId(node));
            }
          }
        }
      }
    } catch (CertificateParsingException | IllegalArgumentException wrong) {
      return null;
    }
    return null;
  }

  /** In words, such as {@code node-1 of cluster shop}. */
  @Override
  public String toString() {
    if (cluster.equals(REGIONS)) {
      return node == null ? "the authority of the regions" : "region " + node;
    }
    return (node == null ? "the authority" : node.text()) + " of cluster " + cluster;
  }
}
