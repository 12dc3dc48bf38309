package dev.partita.server;

import dev.partita.backup.encryption.EncryptionSettings;
import dev.partita.backup.encryption.KeyFile;
import dev.partita.backup.store.FolderStores;
import dev.partita.backup.store.ObjectStores;
import dev.partita.backup.store.S3Stores;
import dev.partita.backup.store.UnconfiguredStores;
import dev.partita.base.Clock;
import dev.partita.base.secret.SecretFiles;
import dev.partita.server.account.PrivateArchive;
import dev.partita.server.setting.Settings;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DataDirectoryException;
import dev.partita.storage.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Selects the object stores of a node from its settings. */
public final class ObjectStoreWiring {
  private ObjectStoreWiring() {}

  /** Performs no I/O, so a store that is down never delays the start. */
  public static ObjectStores open(NodeConfiguration configuration, DataDirectory directory) {
    return open(configuration, directory, configuration.accountId());
  }

  static ObjectStores open(NodeBasics basics, DataDirectory directory) {
    NodeConfiguration configuration = basics.configuration();
    String accountId = basics.identity().accountId();
    ObjectStores stores = open(configuration, directory, accountId);
    AccountStorage account = basics.account();
    return account == null
        ? stores
        : new PrivateArchive(
            folder(configuration, account.archive(), /* createRoot= */ true, accountId), stores);
  }

  private static ObjectStores open(
      NodeConfiguration configuration, DataDirectory directory, String accountId) {
    BackupSettings settings = configuration.backup();
    if (settings.usesS3()) {
      return new S3Stores(
          BackupSettings.url(settings.objectStore()),
          awsRegion(configuration),
          settings.archiveBucket(),
          accountId);
    }
    boolean isDefault = settings.objectStore().isEmpty();
    if (isDefault && configuration.cluster() != null) {
      return new UnconfiguredStores();
    }
    Path root = isDefault ? defaultFolder(directory) : Path.of(settings.objectStore());
    return folder(configuration, root, isDefault, accountId);
  }

  /** The store of a single server without the setting. */
  static Path defaultFolder(DataDirectory directory) {
    return directory.path().resolve("objects");
  }

  private static ObjectStores folder(
      NodeConfiguration configuration, Path root, boolean createRoot, String accountId) {
    return new FolderStores(
        root,
        createRoot,
        configuration.backup().archiveBucket(),
        accountId,
        folder -> reserveBytes(configuration, folder),
        Clock.SYSTEM);
  }

  static EncryptionSettings encryption(NodeConfiguration configuration) {
    Path file = configuration.get(Settings.ARCHIVE_KEY_FILE).orElse(null);
    if (file != null && SecretFiles.isReadableByAll(file)) {
      LoggerFactory.getLogger(ObjectStoreWiring.class)
          .warn("archive-key-file {} is readable by all users", file);
    }
    return new EncryptionSettings(file, configuration.get(Settings.ARCHIVE_REJECT_PLAIN));
  }

  /** What is wrong with the settings of encryption. Reads the key file. */
  public static List<String> encryptionErrors(NodeConfiguration configuration) {
    Path file = configuration.get(Settings.ARCHIVE_KEY_FILE).orElse(null);
    if (file == null) {
      return configuration.get(Settings.ARCHIVE_REJECT_PLAIN)
          ? List.of("archive-reject-plain needs archive-key-file")
          : List.of();
    }
    try {
      var _ = KeyFile.ids(file);
      return List.of();
    } catch (IOException unusable) {
      return List.of(String.valueOf(unusable.getMessage()));
    }
  }

  /** The region of S3 and Kinesis. */
  static String awsRegion(NodeConfiguration configuration) {
    String region = System.getenv("AWS_REGION");
    return region == null || region.isBlank() ? configuration.region() : region;
  }

  /**
   * Twice the database's watermark, plus room for the changes that a full archive holds back. It
   * applies to every file system, since another node's data may be there.
   */
  private static long reserveBytes(NodeConfiguration configuration, Path folder)
      throws IOException {
    long backlog =
        Math.min(
            2 * configuration.backup().backlogBytesMax(),
            Files.getFileStore(folder).getTotalSpace() / 10);
    try {
      DiskSpace disk =
          DiskSpace.watching(folder, configuration.memory().writeBufferBytes(), Clock.SYSTEM);
      return 2 * disk.watermarkBytes() + backlog;
    } catch (DataDirectoryException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }
}
