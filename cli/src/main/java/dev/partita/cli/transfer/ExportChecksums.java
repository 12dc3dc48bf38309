package dev.partita.cli.transfer;

import dev.partita.itemfile.TextReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Compares the files of an export with their MD5s, which are in base64. */
final class ExportChecksums {
  private static final int MD5_FILE_CHARS_MAX = 1_024;

  private ExportChecksums() {}

  /** Checks {@code NAME.json} against {@code NAME.md5}, if that was copied too. */
  static void checkManifest(Path manifest) throws IOException {
    Path md5 = manifest.resolveSibling(DumpDirectory.name(manifest).replace(".json", ".md5"));
    if (Files.exists(md5)) {
      check(manifest, TextReader.readAll(md5, null, MD5_FILE_CHARS_MAX).strip(), md5);
    }
  }

  /** Throws unless a file has the MD5 that {@code source} gives. */
  static void check(Path file, String expected, Path source) throws IOException {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException required) {
      throw new IllegalStateException(required);
    }
    try (InputStream content = Files.newInputStream(file)) {
      content.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    }
    if (!Base64.getEncoder().encodeToString(digest.digest()).equals(expected)) {
      throw new IOException(
          "%s does not match its MD5 in %s; copy the export again, or name the data files to"
                  .formatted(file, DumpDirectory.name(source))
              + " import them unchecked");
    }
  }
}
