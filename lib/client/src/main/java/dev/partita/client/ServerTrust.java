package dev.partita.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The certificate authorities that a client accepts instead of the platform's. Thread-safe. */
public final class ServerTrust {
  private static final int FILE_BYTES_MAX = 8 << 20;

  private final TrustManagerFactory trustManagers;
  private final SSLContext context;

  /** Always the same, because the JDK reuses a connection only with the factory that made it. */
  private final SSLSocketFactory sockets;

  private ServerTrust(List<Certificate> authorities) throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("authority-" + i, authorities.get(i));
    }
    trustManagers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trustManagers.init(store);
    context = SSLContext.getInstance("TLS");
    context.init(null, trustManagers.getTrustManagers(), null);
    sockets = context.getSocketFactory();
  }

  /**
   * Trusts only the certificates in a PEM file.
   *
   * @throws IOException with a message for the user
   */
  public static ServerTrust only(Path file) throws IOException {
    return read(file, /* withPlatform= */ false);
  }

  /** Like {@link #only}, and also trusts the platform's authorities. */
  public static ServerTrust withPlatform(Path file) throws IOException {
    return read(file, /* withPlatform= */ true);
  }

  private static ServerTrust read(Path file, boolean withPlatform) throws IOException {
    String problem = "failed to read the CA certificate " + file + ": ";
    try (InputStream in = Files.newInputStream(file)) {
      List<Certificate> authorities =
          new ArrayList<>(
              CertificateFactory.getInstance("X.509")
                  .generateCertificates(new ByteArrayInputStream(in.readNBytes(FILE_BYTES_MAX))));
      if (authorities.isEmpty()) {
        throw new IOException("the file is empty");
      }
      if (withPlatform) {
        TrustManagerFactory platform =
            TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        platform.init((KeyStore) null);
        if (platform.getTrustManagers()[0] instanceof X509TrustManager usual) {
          authorities.addAll(List.of(usual.getAcceptedIssuers()));
        }
      }
      return new ServerTrust(authorities);
    } catch (NoSuchFileException missing) {
      throw new IOException(problem + "no such file", missing);
    } catch (GeneralSecurityException invalid) {
      throw new IOException(problem + "not a certificate in PEM format", invalid);
    } catch (IOException failed) {
      throw new IOException(problem + failed, failed);
    }
  }

  /** Makes a connection that is not open yet use these authorities, if it uses TLS. */
  public void configure(HttpURLConnection connection) {
    if (connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(sockets);
    }
  }

  /** For the JDK's clients and sockets. */
  public SSLContext context() {
    return context;
  }

  /** For other TLS engines. */
  public TrustManagerFactory trustManagers() {
    return trustManagers;
  }
}
