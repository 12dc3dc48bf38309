package dev.partita.cli.cert;

import dev.partita.peer.authority.ClusterAuthority;
import dev.partita.peer.authority.ClusterAuthority.Issued;
import dev.partita.peer.certificate.Pem;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;

/** Where certificates and their keys lie: {@code NAME.pem} and {@code NAME.key}. */
record CertificateDirectory(Path path) {
  static final String AUTHORITY = "authority";

  Path certificate(String name) {
    return path.resolve(name + ".pem");
  }

  Path key(String name) {
    return path.resolve(name + ".key");
  }

  /** The authority whose files lie here. */
  ClusterAuthority authority() throws IOException {
    Path file = certificate(AUTHORITY);
    try {
      X509Certificate certificate = Pem.certificates(Files.readAllBytes(file)).getFirst();
      file = key(AUTHORITY);
      byte[] key = Files.readAllBytes(file);
      return new ClusterAuthority(certificate, Pem.privateKey(key, certificate.getPublicKey()));
    } catch (NoSuchFileException missing) {
      throw new IOException(
          "there is no " + file + "; partita cert authority CLUSTER makes it", missing);
    } catch (IOException wrong) {
      throw new IOException(file + " " + wrong.getMessage(), wrong);
    }
  }

  /**
   * Writes a certificate and its key, readable by their owner only.
   *
   * @param replaces whether files of that name may be there already
   */
  void write(String name, Issued issued, boolean replaces) throws IOException {
    Files.createDirectories(path);
    for (Path file : new Path[] {certificate(name), key(name)}) {
      if (!replaces && Files.exists(file)) {
        throw new FileAlreadyExistsException(file.toString());
      }
    }
    try {
      // A node that reads them in between finds that they do not fit, and looks again.
      write(key(name), Pem.of(issued.key()));
      write(certificate(name), Pem.of(issued.certificate()));
    } catch (GeneralSecurityException impossible) {
      throw new IOException("cannot write " + name, impossible);
    }
  }

  private void write(Path file, String text) throws IOException {
    // A temporary file has mode 0600.
    Path unfinished = Files.createTempFile(path, file.getFileName().toString(), ".new");
    try {
      Files.writeString(unfinished, text);
      Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }
}
