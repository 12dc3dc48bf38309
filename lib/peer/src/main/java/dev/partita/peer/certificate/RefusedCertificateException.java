package dev.partita.peer.certificate;

import java.security.cert.CertificateException;

/** A certificate that this node does not accept; the message says why, and begins with "its". */
public final class RefusedCertificateException extends CertificateException {
  private static final long serialVersionUID = 1L;

  /** With the words for the log. */
  RefusedCertificateException(String why) {
    super(why);
  }
}
