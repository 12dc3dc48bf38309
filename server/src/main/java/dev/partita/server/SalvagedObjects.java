package dev.partita.server;

import dev.partita.backup.archive.ArchiveFiles;
import dev.partita.backup.archive.ArchiveRecord;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.encryption.ArchiveEncryption;
import dev.partita.backup.job.RecordJson;
import dev.partita.backup.store.FolderStores;
import dev.partita.base.Clock;
import dev.partita.base.arn.Arn;
import dev.partita.engine.salvage.SalvageReport;
import dev.partita.engine.system.SystemTable;
import dev.partita.server.region.RegionDirectories;
import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the files that all regions of a salvaged directory share, above all the default object
 * store, and checks the copy against the database's records of its archives.
 */
final class SalvagedObjects {
  private static final String STORE = "objects";

  private final Path home;
  private final Consumer<String> progress;

  /** The failures by their target, until another source has the file. */
  private final Map<Path, String> failures = new LinkedHashMap<>();

  private boolean isOfCluster;

  /** For the new directory {@code home}. */
  SalvagedObjects(Path home, Consumer<String> progress) {
    this.home = home;
    this.progress = progress;
  }

  boolean isHome(Path directory) {
    return directory.equals(home);
  }

  /** Copies each file durably from the first source that has it. Returns what is left out. */
  List<String> copyFrom(List<Path> sources) throws IOException {
    progress.accept("copying the object store");
    for (Path source : sources) {
      isOfCluster |= Files.exists(source.resolve(ReplicatedStores.LOGS), LinkOption.NOFOLLOW_LINKS);
      Path parent = source.getParent();
      Path server =
          parent != null && parent.endsWith("regions") ? parent.resolve("..").normalize() : source;
      copy(server.resolve(STORE), home.resolve(STORE));
      // Without the last known time, a wrong clock would go unnoticed at the first start.
      copy(server.resolve("CLOCK"), home.resolve("CLOCK"));
      if (Files.isDirectory(source.resolve("regions"))) {
        String name = RegionDirectories.NAME_FILE;
        copy(source.resolve(name), home.resolve(name));
      }
    }
    Directories.force(home);
    List<String> leftOut =
        new ArrayList<>(failures.values().stream().limit(SalvageReport.LISTED_MAX).toList());
    if (failures.size() > leftOut.size()) {
      leftOut.add((failures.size() - leftOut.size()) + " more files");
    }
    return leftOut;
  }

  private void copy(Path source, Path target) throws IOException {
    if (Files.notExists(source, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    // A link leads out of the new directory, where nothing may be written.
    boolean isFolder =
        Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(target);
    if (!isFolder && Files.exists(target)) {
      return;
    }
    try {
      if (isFolder) {
        copyFolder(source, target);
        return;
      }
      if (Files.isSymbolicLink(source) && Files.isDirectory(source)) {
        // It may be on other hardware, which protects the backups better than a copy.
        Files.createSymbolicLink(target, source.toRealPath());
      } else {
        Files.copy(source, target, StandardCopyOption.COPY_ATTRIBUTES);
        try (FileChannel file = FileChannel.open(target)) {
          file.force(true);
        }
      }
      failures.remove(target);
    } catch (IOException failed) {
      failures.put(target, "file " + source + ", which could not be copied: " + failed);
      if (!isFolder) {
        Files.deleteIfExists(target);
      }
    }
  }

  private void copyFolder(Path source, Path target) throws IOException {
    Directories.createDurably(target);
    for (String name : Directories.names(source)) {
      copy(source.resolve(name), target.resolve(name));
    }
    Directories.force(target);
  }

  /**
   * Reads the copies of a region's archives. Returns those that are missing or damaged.
   *
   * @param remarks receives what could not be checked
   */
  List<String> check(Collection<SystemTable.Kept> records, Consumer<String> remarks) {
    List<String> leftOut = new ArrayList<>();
    Set<String> unchecked = new LinkedHashSet<>();
    for (SystemTable.Kept kept : records) {
      String name = "archive " + kept.key();
      try {
        Manifest archive = RecordJson.read(kept.content(), ArchiveRecord.class).manifest();
        name += " of table " + archive.table().name();
        if (archive.state() != Manifest.State.DELETED && archive.timeline().isRestorable()) {
          progress.accept("reading " + name);
          verify(archive, unchecked);
        }
      } catch (IOException damaged) {
        leftOut.add(name + ": " + damaged.getMessage());
      }
    }
    unchecked.forEach(remarks);
    return leftOut;
  }

  private void verify(Manifest archive, Set<String> unchecked) throws IOException {
    ArchiveFiles files = find(archive.id());
    if (files == null && isOfCluster) {
      unchecked.add(
          "the archives stay in the cluster's store: start with its object-store, and"
              + " run partita backup verify");
      return;
    }
    if (files == null) {
      throw new IOException(
          "the default store has no manifest of it. If the server had an object-store,"
              + " start with the same one, and run partita backup verify");
    }
    files.checkPresent(archive.timeline().runs());
    List<String> keys = new ArrayList<>(files.keys(archive.timeline().runs()));
    String manifest = files.listManifests().getLast();
    keys.add(manifest);
    for (String key : keys) {
      if (ArchiveEncryption.isEncrypted(files.store(), key)) {
        unchecked.add(
            "encrypted archives have all their files, but were not read: run partita"
                + " backup verify");
      } else if (key.equals(manifest)) {
        var _ = files.readManifest();
      } else {
        var _ = files.verify(key);
      }
    }
  }

  /** The name of the archive's bucket is a setting, which salvage does not have. */
  private @Nullable ArchiveFiles find(String id) throws IOException {
    Path root = home.resolve(STORE);
    for (String bucket : Files.isDirectory(root) ? Directories.names(root) : List.<String>of()) {
      if (Files.isDirectory(root.resolve(bucket).resolve("manifests"))) {
        FolderStores stores =
            new FolderStores(
                root, /* createRoot= */ false, bucket, Arn.DEFAULT_ACCOUNT, _ -> 0, Clock.SYSTEM);
        ArchiveFiles files = new ArchiveFiles(stores.archive(), id);
        if (!files.listManifests().isEmpty()) {
          return files;
        }
      }
    }
    return null;
  }
}
