package dev.partita.backup.store;

import dev.partita.backup.store.ObjectStoreException.Reason;
import dev.partita.base.Clock;
import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Buckets as subfolders of one folder. Only the archive's bucket is created on demand. */
public final class FolderStores implements ObjectStores {
  /** Decides how much of a file system objects may fill. */
  public interface Reserve {
    /** The bytes that must stay free on the file system of {@code folder}. */
    long bytes(Path folder) throws IOException;
  }

  private final Path root;
  private final boolean createRoot;
  private final String archiveBucket;
  private final String accountId;
  private final Reserve reserve;
  private final Clock clock;
  private volatile boolean archiveSeen;
  private volatile History history = () -> false;
  private @Nullable ObjectStore archive;

  /**
   * @param createRoot false for a configured folder: if it is missing, a mount is probably gone,
   *     and creating it would put backups on the wrong disk
   * @param accountId the owner of all buckets
   */
  public FolderStores(
      Path root,
      boolean createRoot,
      String archiveBucket,
      String accountId,
      Reserve reserve,
      Clock clock) {
    this.root = root.toAbsolutePath();
    this.createRoot = createRoot;
    this.archiveBucket = archiveBucket;
    this.accountId = accountId;
    this.reserve = reserve;
    this.clock = clock;
  }

  @Override
  public void require() {}

  @Override
  public void consult(History history) {
    this.history = history;
  }

  @Override
  public synchronized ObjectStore archive() {
    if (archive == null) {
      archive = new FolderStore(this::locateArchive, reserve, clock);
    }
    return archive;
  }

  @Override
  public ObjectStore bucket(Bucket bucket) {
    ObjectStore rejected = RejectingStore.forName(bucket.name(), archiveBucket);
    if (rejected != null) {
      return rejected;
    }
    if (bucket.owner() != null && !bucket.owner().equals(accountId)) {
      return new RejectingStore(
          Reason.ACCESS_DENIED, "Bucket " + bucket.name() + " is not owned by " + bucket.owner());
    }
    if ("KMS".equals(bucket.sseAlgorithm()) || bucket.kmsKeyId() != null) {
      return new RejectingStore(
          Reason.KMS_KEY_NOT_FOUND, "The object store is a folder, which has no KMS keys");
    }
    return new FolderStore(_ -> locate(bucket.name()), reserve, clock);
  }

  private Path locate(String bucket) throws IOException {
    Path folder = resolve(bucket);
    if (!Files.isDirectory(folder)) {
      throw new ObjectStoreException(
          Reason.NO_SUCH_BUCKET, "The specified bucket does not exist: " + folder);
    }
    return folder;
  }

  private Path locateArchive(boolean forWrite) throws IOException {
    Path folder = resolve(archiveBucket);
    // Decided before the next look at the folder, which a concurrent first put may create.
    boolean expected =
        !Files.isDirectory(folder) && ((archiveSeen && !createRoot) || history.hasObjects());
    if (Files.isDirectory(folder)) {
      archiveSeen = true;
    } else if (expected) {
      // An unmounted file system leaves its empty mount point behind.
      throw new MissingFolderException(
          "archive folder "
              + folder
              + " is missing. Check this node's object-store, and mount the folder or move it back."
              + " Create it only if it is lost for all nodes");
    } else if (forWrite) {
      Files.createDirectories(folder);
      Directories.force(root);
      if (createRoot) {
        Directories.force(root.resolve(".."));
      }
      archiveSeen = true;
    }
    return folder;
  }

  private Path resolve(String bucket) throws IOException {
    if (!createRoot && !Files.isDirectory(root)) {
      throw new MissingFolderException("object-store folder " + root + " does not exist");
    }
    return FolderKeys.resolve(root, bucket);
  }

  @Override
  public void close() {}
}
