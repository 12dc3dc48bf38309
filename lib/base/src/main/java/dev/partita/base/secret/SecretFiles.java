package dev.partita.base.secret;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/** Checks the permissions of files that hold secrets. */
public final class SecretFiles {
  private SecretFiles() {}

  /** Whether users other than the owner and the group may read the file; false if unknown. */
  public static boolean isReadableByAll(Path file) {
    try {
      return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | UnsupportedOperationException _) {
      return false;
    }
  }
}
