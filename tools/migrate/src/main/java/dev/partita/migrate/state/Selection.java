package dev.partita.migrate.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.base.signature.Hmac;
import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
import dev.partita.migrate.item.Masks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/**
 * What is copied.
 *
 * @param once whether the stream is not followed
 * @param sample in hundredths of a percent
 * @param hashKeyFile empty if nothing is hashed
 * @param hashKeyId identifies the content of that file
 * @param export the S3 location of an export that replaces the scan; empty for a scan
 */
public record Selection(
    boolean once,
    long sample,
    @Name("Drop") List<String> dropped,
    @Name("Hash") List<String> hashed,
    String hashKeyFile,
    String hashKeyId,
    String export)
    implements JsonRecord {
  /** The sample that has all items. */
  public static final long WHOLE = 10_000;

  /** Everything, followed. */
  public static final Selection LIVE =
      new Selection(false, WHOLE, List.of(), List.of(), "", "", "");

  private static final int KEY_BYTES_MIN = 16;
  private static final int KEY_BYTES_MAX = 4_096;

  /** A single copy; {@code hashKeyFile} is empty if nothing is hashed. */
  public static Selection ofCopy(
      long sample, List<String> dropped, List<String> hashed, String hashKeyFile)
      throws IOException {
    String id = hashKeyFile.isEmpty() ? "" : id(key(hashKeyFile));
    return new Selection(true, sample, dropped, hashed, hashKeyFile, id, "");
  }

  /** The same items, copied from an export to this location. */
  public Selection from(String exportLocation) {
    return new Selection(once, sample, dropped, hashed, hashKeyFile, hashKeyId, exportLocation);
  }

  /** Whether the target is meant to equal the source. */
  public boolean isWhole() {
    return sample == WHOLE && dropped.isEmpty() && hashed.isEmpty();
  }

  /** Reads the hash key and returns new masks. */
  public Masks masks() throws IOException {
    byte[] key = hashKeyFile.isEmpty() ? new byte[0] : key(hashKeyFile);
    if (!hashKeyFile.isEmpty() && !id(key).equals(hashKeyId)) {
      throw new IOException(hashKeyFile + " has changed since the copy began; restore it");
    }
    return new Masks(dropped, hashed, key);
  }

  private static byte[] key(String file) throws IOException {
    Path path = Path.of(file);
    if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
      throw new IOException("failed to read the hash key " + file);
    }
    if (Files.size(path) < KEY_BYTES_MIN || Files.size(path) > KEY_BYTES_MAX) {
      throw new IOException(
          "the hash key %s must have %d to %d bytes".formatted(file, KEY_BYTES_MIN, KEY_BYTES_MAX));
    }
    return Files.readAllBytes(path);
  }

  private static String id(byte[] key) {
    return HexFormat.of().formatHex(new Hmac(key).of("key id".getBytes(UTF_8)), 0, 8);
  }
}
