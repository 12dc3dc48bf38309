package dev.partita.itemfile;

import dev.partita.model.Item;
import dev.partita.protocol.encoding.ItemJson;
import java.io.IOException;
import java.io.OutputStream;

/** Writes DynamoDB JSON. */
final class JsonLines implements RecordWriter {
  private final ItemJson json = new ItemJson();

  @Override
  public void item(OutputStream out, Item item) throws IOException {
    json.startObject().member("Item", item).endObject().drainTo(out);
    out.write('\n');
  }

  @Override
  public void change(OutputStream out, Change change) throws IOException {
    json.startObject()
        .member("Metadata", change.metadata())
        .member("Keys", change.keys())
        .member("OldImage", change.oldImage())
        .member("NewImage", change.newImage())
        .endObject()
        .drainTo(out);
    out.write('\n');
  }
}
