package dev.partita.http.tls;

import java.io.IOException;

/** The certificate or the key is unusable. The message names the file and the reason. */
public final class TlsException extends IOException {
  private static final long serialVersionUID = 1L;

  TlsException(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
