package dev.partita.itemfile;

import dev.partita.model.Item;
import dev.partita.protocol.encoding.ItemJson;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Writes DynamoDB JSON. */
final class JsonLines implements RecordWriter {
  private final ItemJson json = new ItemJson();

  @Override
  public void item(OutputStream out, Item item) throws IOException {
    line(out, () -> json.member("Item", item));
  }

  @Override
  public void change(OutputStream out, Change change) throws IOException {
    line(
        out,
        () ->
            json.member("Metadata", change.metadata())
                .member("Keys", change.keys())
                .member("OldImage", change.oldImage())
                .member("NewImage", change.newImage()));
  }

  private void line(OutputStream out, Runnable members) throws IOException {
    try {
      json.streamTo(out).startObject();
      members.run();
      json.endObject().drainTo(out);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    out.write('\n');
  }
}
