package dev.partita.server;

import dev.partita.base.arn.Arn;
import dev.partita.storage.ChecksummedFile;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DataDirectoryException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Ties a data directory to its account. Stored policies name the account, so under another one
 * their Deny statements would no longer match. A directory without the file has the default.
 */
final class AccountFile {
  private static final String NAME = "ACCOUNT";
  private static final int BYTES_MAX = 64;

  private AccountFile() {}

  /** Records the account of a new directory, and rejects another account for a used one. */
  static void claim(DataDirectory directory, String account) {
    String recorded = read(directory.path());
    if (recorded.equals(account)) {
      return;
    }
    if (directory.owner() != null || !directory.replicationGroupIds().isEmpty()) {
      throw new DataDirectoryException(
          "directory %s belongs to account %s, not %s, and its policies depend on that: use"
                  .formatted(directory.path(), recorded, account)
              + " --account-id "
              + recorded,
          null);
    }
    write(directory.path(), account);
  }

  /** Gives a salvaged directory the account of its sources. */
  static void salvage(List<Path> sources, Path target) {
    for (Path source : sources) {
      if (Files.exists(source.resolve(NAME))) {
        write(target, read(source));
        return;
      }
    }
  }

  private static String read(Path directory) {
    Path file = directory.resolve(NAME);
    try (InputStream content = Files.newInputStream(file)) {
      String account = new String(content.readNBytes(BYTES_MAX), StandardCharsets.UTF_8).strip();
      if (!account.matches("[0-9]{12}")) {
        throw new DataDirectoryException(
            file + " is damaged: write the twelve digits of the account id into it", null);
      }
      return account;
    } catch (NoSuchFileException absent) {
      return Arn.DEFAULT_ACCOUNT;
    } catch (IOException failed) {
      throw new DataDirectoryException("failed to read " + file + ": " + failed, failed);
    }
  }

  private static void write(Path directory, String account) {
    Path file = directory.resolve(NAME);
    try {
      ChecksummedFile.replace(file, (account + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException failed) {
      throw new DataDirectoryException("failed to write " + file + ": " + failed, failed);
    }
  }
}
