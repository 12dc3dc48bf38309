package dev.partita.cli.cert;

import dev.partita.base.Clock;
import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import dev.partita.cli.text.Printable;
import dev.partita.peer.authority.ClusterAuthority;
import dev.partita.peer.authority.ClusterAuthority.Issued;
import dev.partita.peer.certificate.CertificateName;
import dev.partita.peer.certificate.Pem;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code partita cert}: certificates for nodes and servers; docs/operate/certificates.md. */
@Command(
    name = "cert",
    description = "Creates certificates for TLS: between the nodes of a cluster, and for clients.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = RegionCertCommand.class,
    footer = {
      "",
      "First the authority, once for a cluster, then a certificate for each node:",
      "  partita cert authority shop",
      "  partita cert node node-1 node-2 node-3",
      "A node needs authority.pem and its own two files. authority.key belongs on none of them:",
      "anyone who has it can add nodes.",
      "For TLS to clients, which trust authority.pem:",
      "  partita cert server db.example 10.0.0.5",
      "Exit code: 0, 1 for a failure, 2 for wrong options."
    })
public final class CertCommand {
  private static final int DAYS_MAX = 36_500;

  /** The types of alternative names that are DNS names and IP addresses. */
  private static final Set<Object> HOST_TYPES = Set.of(2, 7);

  private final Clock clock;

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "Directory of the certificates. Default: the current directory.")
  private Path directory = Path.of("");

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows the available commands.")
  @SuppressWarnings("UnusedVariable") // The parser reads it.
  private boolean help;

  /** Certificates are valid from the time of {@code clock} on. */
  public CertCommand(Clock clock) {
    this.clock = clock;
  }

  private CommandLine command() {
    CommandSpec command = Objects.requireNonNull(spec, "not parsed");
    return command.commandLine();
  }

  /** What a command does; a failure is reported in one line. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException;
  }

  Path directory() {
    return directory;
  }

  int run(Work work) {
    String failure;
    try {
      work.run();
      command().getOut().flush();
      return 0;
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(command(), wrong.getMessage(), wrong);
    } catch (FileAlreadyExistsException there) {
      failure = there.getFile() + " already exists";
    } catch (NoSuchFileException missing) {
      failure = "no such file: " + missing.getFile();
    } catch (IOException failed) {
      failure = String.valueOf(failed.getMessage());
    }
    command().getErr().println("partita cert: " + failure);
    return 1;
  }

  Instant now() {
    return Instant.ofEpochMilli(clock.wallMillis());
  }

  static Duration validity(int days) {
    if (days < 1 || days > DAYS_MAX) {
      throw new IllegalArgumentException("--days takes 1 to " + DAYS_MAX);
    }
    return Duration.ofDays(days);
  }

  void report(Path file, X509Certificate certificate) {
    CertificateName name = CertificateName.of(certificate);
    boolean isExpired = certificate.getNotAfter().toInstant().toEpochMilli() < clock.wallMillis();
    command()
        .getOut()
        .println(
            "%s  %s, %s %s"
                .formatted(
                    file,
                    name == null ? hosts(certificate) : name,
                    isExpired ? "expired on" : "valid until",
                    certificate.getNotAfter().toInstant().atZone(ZoneOffset.UTC).toLocalDate()));
  }

  private static String hosts(X509Certificate certificate) {
    List<String> hosts = new ArrayList<>();
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      for (List<?> name : names == null ? List.<List<?>>of() : names) {
        if (name.get(1) instanceof String host && HOST_TYPES.contains(name.get(0))) {
          hosts.add(Printable.line(host));
        }
      }
    } catch (CertificateParsingException _) {
      // Then it names no host.
    }
    return hosts.isEmpty() ? "not a cluster certificate" : "server " + String.join(" ", hosts);
  }

  private ClusterAuthority validAuthority(CertificateDirectory files) throws IOException {
    ClusterAuthority authority = files.authority();
    if (!authority.end().isAfter(now())) {
      throw new IOException("the CA certificate expired at " + authority.end());
    }
    return authority;
  }

  private void write(CertificateDirectory files, String name, Issued issued, boolean renew)
      throws IOException {
    try {
      files.write(name, issued, renew);
    } catch (FileAlreadyExistsException there) {
      throw new IOException(there.getFile() + " already exists; --renew replaces it", there);
    }
    report(files.certificate(name), issued.certificate());
  }

  @Command(
      name = "authority",
      description = "Creates the certificate authority (CA) of a new cluster.")
  int authority(
      @Parameters(paramLabel = "CLUSTER", description = "The cluster's id, such as shop.")
          String cluster,
      @Option(
              names = "--days",
              defaultValue = "3650",
              paramLabel = "N",
              description = "How long it is valid. Default: ${DEFAULT-VALUE}.")
          int days) {
    return run(() -> {
      Issued issued = ClusterAuthority.found(new ClusterId(cluster), now(), validity(days));
      CertificateDirectory files = new CertificateDirectory(directory);
      files.write(CertificateDirectory.AUTHORITY, issued, /* replaces= */ false);
      report(files.certificate(CertificateDirectory.AUTHORITY), issued.certificate());
    });
  }

  @Command(
      name = "node",
      description = "Creates certificates for nodes, with the authority in the same directory.")
  int node(
      @Parameters(arity = "1..*", paramLabel = "NODE", description = "Ids, such as node-1.")
          List<String> names,
      @Option(
              names = "--days",
              defaultValue = "365",
              paramLabel = "N",
              description =
                  "How long they are valid, at most as long as the authority. Default:"
                      + " ${DEFAULT-VALUE}.")
          int days,
      @Option(
              names = "--renew",
              description = "Replaces existing files. A running node reloads them within a minute.")
          boolean renew) {
    return run(() -> {
      Duration validity = validity(days);
      List<NodeId> nodes = names.stream().map(NodeId::new).toList();
      if (names.contains(CertificateDirectory.AUTHORITY)) {
        throw new IllegalArgumentException("no node can be called authority: its files are here");
      }
      CertificateDirectory files = new CertificateDirectory(directory);
      ClusterAuthority authority = validAuthority(files);
      for (NodeId node : nodes) {
        write(files, node.text(), authority.issue(node, now(), validity), renew);
      }
    });
  }

  @Command(
      name = "server",
      description =
          "Creates server.pem and server.key for --tls-cert and --tls-key, with the authority in"
              + " the same directory.")
  int server(
      @Parameters(
              arity = "1..*",
              paramLabel = "HOST",
              description = "Every name and IP address that clients use, such as db.example.")
          List<String> hosts,
      @Option(
              names = "--name",
              defaultValue = "server",
              paramLabel = "NAME",
              description = "Writes NAME.pem and NAME.key. Default: ${DEFAULT-VALUE}.")
          String name,
      @Option(
              names = "--days",
              defaultValue = "365",
              paramLabel = "N",
              description =
                  "How long it is valid, at most as long as the authority. Default:"
                      + " ${DEFAULT-VALUE}.")
          int days,
      @Option(
              names = "--renew",
              description = "Replaces existing files. A running server reloads them in seconds.")
          boolean renew) {
    return run(() -> {
      Duration validity = validity(days);
      if (!name.matches("[\\w.-]{1,64}") || name.equalsIgnoreCase(CertificateDirectory.AUTHORITY)) {
        throw new IllegalArgumentException("--name must be a file name other than authority");
      }
      CertificateDirectory files = new CertificateDirectory(directory);
      write(files, name, validAuthority(files).issueServer(hosts, now(), validity), renew);
    });
  }

  @Command(name = "show", description = "Shows the subject and expiry of certificates.")
  int show(
      @Parameters(arity = "1..*", paramLabel = "FILE", description = "Such as node-1.pem.")
          List<Path> paths) {
    return run(() -> {
      for (Path path : paths) {
        byte[] text = Files.readAllBytes(path);
        try {
          Pem.certificates(text).forEach(certificate -> report(path, certificate));
        } catch (IOException wrong) {
          throw new IOException(path + " " + wrong.getMessage(), wrong);
        }
      }
    });
  }
}
