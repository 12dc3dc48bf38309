package dev.partita.server;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a node sends backups, exports and Kinesis records.
 *
 * @param objectStore a folder, {@code s3} for AWS, or the URL of an S3-compatible store; empty for
 *     the default folder
 * @param archiveBucket the bucket of backups
 * @param kinesisEndpoint {@code aws} or a URL; empty disables Kinesis destinations
 * @param backlogBytesMax the bytes of unarchived or undelivered changes that a partition retains
 */
public record BackupSettings(
    String objectStore, String archiveBucket, String kinesisEndpoint, long backlogBytesMax) {
  public static final BackupSettings DEFAULT =
      new BackupSettings("", "partita-archive", "", 1L << 30);

  /** All errors, each with the name of its setting. */
  public List<String> errors(@Nullable Path dataDirectory) {
    List<String> errors = new ArrayList<>();
    if (!objectStore.isEmpty() && !usesS3()) {
      if (objectStore.matches("(?s)\\w{2,}:.*|.*\\x00.*")) {
        errors.add(
            "object-store must be a folder, s3, or an http(s) URL without path or credentials");
      } else if (dataDirectory != null
          && dataDirectory
              .toAbsolutePath()
              .normalize()
              .startsWith(Path.of(objectStore).toAbsolutePath().normalize())) {
        errors.add("object-store must not contain the data directory: clients can write to it");
      }
    }
    if (!archiveBucket.matches("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]")) {
      errors.add("archive-bucket must be 3 to 63 lower-case letters, digits, dots and hyphens");
    }
    if (!kinesisEndpoint.isEmpty()
        && !kinesisEndpoint.equals("aws")
        && url(kinesisEndpoint) == null) {
      errors.add("kinesis-endpoint must be aws, or an http(s) URL without path or credentials");
    }
    if (backlogBytesMax < 1 << 20) {
      errors.add("change-backlog-max must be at least 1M");
    }
    return errors;
  }

  boolean usesS3() {
    return objectStore.equals("s3") || url(objectStore) != null;
  }

  /** Returns null unless {@code text} is the URL of an endpoint. */
  static @Nullable URI url(String text) {
    if (!text.matches("https?://[^/@?#]+/?")) {
      return null;
    }
    try {
      URI url = new URI(text);
      return url.getHost() == null || url.getPort() > 65_535 ? null : url;
    } catch (URISyntaxException invalid) {
      return null;
    }
  }
}
