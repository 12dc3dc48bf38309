package dev.partita.migrate.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.base.file.DurableFile;
import dev.partita.client.JsonTree;
import dev.partita.json.JsonRecord;
import dev.partita.json.Nulls;
import dev.partita.json.TreeReader;
import dev.partita.json.TreeWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** A record in a JSON file with a checksum, replaced atomically. */
public record StateFile<T extends JsonRecord>(Path path, Class<T> type) {
  private static final long FORMAT = 1;
  private static final long BYTES_MAX = 16 << 20;
  private static final TreeReader READER = new TreeReader(Nulls.KEEP);
  private static final TreeWriter WRITER =
      new TreeWriter(new JsonFactory(), Nulls.KEEP, TreeWriter.Layout.COMPACT);

  /** The content; null if there is no file. */
  public @Nullable T find() throws IOException {
    byte[] text;
    try {
      text = Files.size(path) > BYTES_MAX ? new byte[0] : Files.readAllBytes(path);
    } catch (NoSuchFileException absent) {
      return null;
    }
    Map<String, Object> file;
    try (JsonParser parser = JsonTree.parser(text)) {
      parser.nextToken();
      file = READER.readObject(parser);
    } catch (IOException | NumberFormatException invalid) {
      throw new DamagedStateException(path + " is damaged");
    }
    if (file.get("Format") instanceof Number format && format.longValue() > FORMAT) {
      throw new IOException(path + " was written by a newer version of Partita; use that one");
    }
    if (!(file.get("Format") instanceof Number known && known.longValue() == FORMAT)
        || !(file.get("Content") instanceof Map<?, ?> content)
        || !checksum(content).equals(file.get("Checksum"))) {
      throw new DamagedStateException(path + " is damaged or was edited");
    }
    return JsonRecord.fromTree(type, content);
  }

  /** The content of a file that must exist. */
  public T read() throws IOException {
    T content = find();
    if (content == null) {
      throw new DamagedStateException(path + " is missing");
    }
    return content;
  }

  /** Replaces the content; it is on disk when this returns. */
  public void write(T record) throws IOException, InterruptedException {
    Map<String, Object> content = record.toTree();
    Map<String, Object> file = new LinkedHashMap<>();
    file.put("Format", FORMAT);
    file.put("Checksum", checksum(content));
    file.put("Content", content);
    try {
      DurableFile.write(path, out -> out.write(WRITER.toBytes(file)));
    } catch (IOException failed) {
      throw StateDirectory.writeFailure(path, failed);
    }
  }

  private static String checksum(Map<?, ?> content) {
    CRC32C checksum = new CRC32C();
    checksum.update(WRITER.toBytes(content));
    return Long.toHexString(checksum.getValue());
  }
}
