package dev.partita.http.tls;

import java.nio.file.Path;

/**
 * The PEM files of a server. Both may be the same file.
 *
 * @param certificate the server's certificate, followed by any intermediate certificates
 * @param key its private key without a password: PKCS #8, PKCS #1 or SEC 1
 */
public record TlsFiles(Path certificate, Path key) {}
