package dev.partita.cli.cert;

import dev.partita.base.NodeId;
import dev.partita.peer.authority.ClusterAuthority;
import dev.partita.peer.authority.ClusterAuthority.Issued;
import dev.partita.peer.certificate.CertificateName;
import dev.partita.peer.certificate.Pem;
import dev.partita.server.region.LinkSettings;
import dev.partita.server.region.RegionSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code partita cert region}: certificates for links; see docs/operate/regions.md. */
@Command(
    name = "region",
    description =
        "Creates certificates for the links between regions, and their authority if the directory"
            + " has none.")
public final class RegionCertCommand implements Callable<Integer> {
  private static final Duration AUTHORITY_VALIDITY_MIN = Duration.ofDays(3_650);

  @ParentCommand private @Nullable CertCommand parent;

  @Parameters(arity = "1..*", paramLabel = "REGION", description = "Such as us-east-1.")
  private List<String> regions = List.of();

  @Option(
      names = "--days",
      defaultValue = "365",
      paramLabel = "N",
      description =
          "How long they are valid, at most as long as the authority. Default: ${DEFAULT-VALUE}.")
  private int days;

  @Option(
      names = "--renew",
      description = "Replaces existing files. A running server reloads them within a minute.")
  private boolean renew;

  /** Created by the parser. */
  public RegionCertCommand() {}

  @Override
  public Integer call() {
    CertCommand cert = Objects.requireNonNull(parent, "not parsed");
    return cert.run(() -> issue(cert));
  }

  private void issue(CertCommand cert) throws IOException {
    Duration validity = CertCommand.validity(days);
    CertificateDirectory files = new CertificateDirectory(cert.directory());
    for (String region : regions) {
      if (!RegionSettings.isName(region) || region.equals(CertificateDirectory.AUTHORITY)) {
        throw new IllegalArgumentException(
            "'" + region + "' is not a region name (1 to 40 lower-case letters, digits and -)");
      }
      if (!renew && Files.exists(files.certificate(region))) {
        throw new IOException(files.certificate(region) + " already exists; --renew replaces it");
      }
    }
    Path authorityFile = files.certificate(LinkSettings.AUTHORITY);
    if (!Files.exists(authorityFile)) {
      if (renew) {
        throw new IOException("there is no " + authorityFile + "; renew in its directory");
      }
      Duration longer =
          validity.compareTo(AUTHORITY_VALIDITY_MIN) > 0 ? validity : AUTHORITY_VALIDITY_MIN;
      Issued founded = ClusterAuthority.found(CertificateName.REGIONS, cert.now(), longer);
      files.write(LinkSettings.AUTHORITY, founded, /* replaces= */ false);
      cert.report(authorityFile, founded.certificate());
    }
    ClusterAuthority authority = authority(files);
    if (!authority.end().isAfter(cert.now())) {
      throw new IOException("the CA certificate expired at " + authority.end());
    }
    for (String region : regions.stream().distinct().toList()) {
      Issued issued = authority.issue(new NodeId(region), cert.now(), validity);
      files.write(region, issued, renew);
      cert.report(files.certificate(region), issued.certificate());
    }
  }

  private static ClusterAuthority authority(CertificateDirectory files) throws IOException {
    Path file = files.certificate(LinkSettings.AUTHORITY);
    byte[] text = Files.readAllBytes(file);
    byte[] key = Files.readAllBytes(files.key(LinkSettings.AUTHORITY));
    try {
      X509Certificate certificate = Pem.certificates(text).getFirst();
      file = files.key(LinkSettings.AUTHORITY);
      ClusterAuthority authority =
          new ClusterAuthority(certificate, Pem.privateKey(key, certificate.getPublicKey()));
      if (!authority.cluster().equals(CertificateName.REGIONS)) {
        throw new IOException("belongs to cluster " + authority.cluster());
      }
      return authority;
    } catch (IOException wrong) {
      throw new IOException(file + " " + wrong.getMessage(), wrong);
    }
  }
}
