package dev.partita.server;

import dev.partita.engine.metadata.TableCatalog;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Keeps a single server from replacing a lost store with an empty one. A first start durably
 * creates the catalog's store, then those of the data groups, and only then any table. So no crash
 * leaves a later one of these without an earlier one.
 */
final class MissingStores {
  private MissingStores() {}

  /** Throws {@link DamagedFileException} if a group exists without all groups before it. */
  static void checkDirectory(DataDirectory directory) {
    int last = directory.replicationGroupIds().stream().max(Integer::compare).orElse(0);
    for (int group = 0; group < last; group++) {
      require(directory, group, "group " + last + " exists");
    }
  }

  /** Throws {@link DamagedFileException} if tables exist without all data groups. */
  static void checkCatalog(DataDirectory directory, TableCatalog catalog) {
    if (!catalog.allTables().isEmpty()) {
      for (int group = 1; group <= catalog.groupCount(); group++) {
        require(directory, group, "the catalog has tables");
      }
    }
  }

  private static void require(DataDirectory directory, int group, String evidence) {
    Path path = directory.path().resolve("groups/" + group);
    if (!Files.isDirectory(path) || !hasStoreFiles(path)) {
      throw new DamagedFileException(
          path.toString(),
          DamagedFileException.UNKNOWN_POSITION,
          "the store is missing although " + evidence,
          null);
    }
  }

  /** Any of these files makes the store's own checks find the loss of the others. */
  private static boolean hasStoreFiles(Path group) {
    try (Stream<Path> files = Files.walk(group, 2, FileVisitOption.FOLLOW_LINKS)) {
      return files.anyMatch(
          file -> group.relativize(file).toString().matches("\\d+.(CURRENT|\\d+\\.(sst|log))"));
    } catch (IOException e) {
      throw new StorageException("failed to list " + group + ": " + e, e);
    }
  }
}
