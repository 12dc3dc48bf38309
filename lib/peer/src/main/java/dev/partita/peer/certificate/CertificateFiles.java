package dev.partita.peer.certificate;

import java.nio.file.Path;

/**
 * The files with which a node shows who it is, as {@code partita cert} makes them: PEM, the key in
 * PKCS#8 without a password. When they change, new connections use them within a minute.
 *
 * @param authority the certificate of the cluster's authority, or several while one replaces
 *     another
 * @param certificate that of the node
 * @param key its private key
 */
public record CertificateFiles(Path authority, Path certificate, Path key) {}
