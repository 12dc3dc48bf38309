package dev.partita.backup.transfer.bulk;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.backup.transfer.Failure;
import dev.partita.backup.transfer.OutputBuffer;
import dev.partita.itemfile.FileRecord;
import dev.partita.model.Item;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes one kind of report of a bulk operation, as numbered files of gzipped JSON lines. */
final class ReportFiles {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int TEXT_BYTES_MAX = 2 << 20;

  private final ObjectStore store;
  private final String folder;
  private final boolean enabled;
  private final OutputBuffer lines = new OutputBuffer(1024);
  private int files;
  private @Nullable Failure failure;

  ReportFiles(ObjectStore store, String folder, boolean enabled, int files) {
    this.store = store;
    this.folder = folder;
    this.enabled = enabled;
    this.files = files;
  }

  /** Adds a line; {@code index} is null if the message concerns the rest of the object. */
  void add(
      String objectArn,
      @Nullable Long index,
      String message,
      @Nullable Item newImage,
      @Nullable Item oldImage)
      throws IOException {
    if (!enabled || failure != null) {
      return;
    }
    try (JsonGenerator json = JSON.createGenerator(lines)) {
      json.writeStartObject();
      json.writeObjectFieldStart("itemLocation");
      json.writeStringField("inputSourceArn", objectArn);
      if (index != null) {
        json.writeNumberField("itemIndex", index);
      }
      json.writeEndObject();
      json.writeArrayFieldStart("errorMessages");
      json.writeString(message);
      json.writeEndArray();
      image(json, "newImage", newImage);
      image(json, "oldImage", oldImage);
      json.writeEndObject();
    }
    lines.write('\n');
    if (lines.size() >= TEXT_BYTES_MAX) {
      flush();
    }
  }

  private static void image(JsonGenerator json, String name, @Nullable Item item)
      throws IOException {
    if (item != null) {
      json.writeObjectFieldStart(name);
      json.writeFieldName("Item");
      json.writeRawValue(new String(new FileRecord.Put(item).itemJson(), StandardCharsets.UTF_8));
      json.writeEndObject();
    }
  }

  /** Stores the pending lines and returns the number of files so far. */
  int flush() throws IOException {
    if (lines.size() > 0) {
      OutputBuffer file = new OutputBuffer(lines.size() / 4);
      try (OutputStream out = new GZIPOutputStream(file)) {
        out.write(lines.array(), 0, lines.size());
      }
      try {
        file.upload(store, String.format(Locale.ROOT, "%s/output-%05d.json.gz", folder, files));
        files++;
      } catch (ObjectStoreException rejected) {
        failure = Failure.of(rejected);
      }
      lines.clear();
    }
    return files;
  }

  /** Why the store rejected a file, after which lines are dropped; null if it rejected none. */
  @Nullable Failure failure() {
    return failure;
  }
}
