package dev.partita.server;

import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a single server from replacing a lost store with an empty one. A first start durably
 * creates the catalog's store, then those of the data groups in any order, and only then any table.
 * So no crash leaves a later one of these without an earlier one. A group that is added later is
 * ready only once its store exists, and is deleted only once it is retired.
 */
final class MissingStores {
  private MissingStores() {}

  /** Throws {@link DamagedFileException} if a data group exists without the catalog. */
  static void checkDirectory(DataDirectory directory) {
    int last = directory.replicationGroupIds().stream().reduce(0, Math::max);
    if (last > 0) {
      require(directory, 0, "group " + last + " exists");
    }
  }

  /**
   * Throws {@link DamagedFileException} if a data group is missing that may hold data.
   *
   * @return the groups to open
   */
  static List<Integer> checkCatalog(DataDirectory directory, TableCatalog catalog) {
    Membership membership = catalog.membership();
    List<Integer> groups = founded(catalog);
    for (int group : groups) {
      if (!catalog.allTables().isEmpty()) {
        require(directory, group, "the catalog has tables");
      } else if (!catalog.deletedTables().all().isEmpty()) {
        require(directory, group, "the catalog has streams of deleted tables");
      } else if (!membership.statuses().isEmpty()) {
        require(directory, group, "the catalog lists it");
      }
    }
    return groups;
  }

  /** The data groups whose stores have been created. */
  static List<Integer> founded(TableCatalog catalog) {
    Membership membership = catalog.membership();
    return membership.groups(catalog.groupCount()).stream()
        .filter(group -> membership.state(group) != GroupStatus.State.FOUNDING)
        .toList();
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
