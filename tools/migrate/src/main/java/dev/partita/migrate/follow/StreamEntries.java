package dev.partita.migrate.follow;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.partita.client.JsonTree;
import dev.partita.migrate.item.ItemJson;
import dev.partita.migrate.spool.Entry;
import dev.partita.triggers.EventName;
import dev.partita.triggers.StreamRecord;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Converts stream records to spool entries. */
final class StreamEntries {
  private byte @Nullable [] key;
  private byte @Nullable [] image;
  private byte @Nullable [] oldImage;
  private boolean isByService;

  /**
   * A converted record.
   *
   * @param isByService whether the record says that time to live made the change
   * @param oldImage of a deleted item, if the stream has old images
   */
  record Converted(
      Entry entry, boolean isByService, byte @Nullable [] oldImage, long createdMillis) {}

  private StreamEntries() {}

  static Converted convert(StreamRecord record) throws IOException {
    StreamEntries parts = new StreamEntries();
    byte[] json = record.json().array();
    ItemJson.read(
        json,
        (name, parser) -> {
          switch (name) {
            case "dynamodb" ->
                ItemJson.members(parser, (part, _) -> parts.read(part, parser, json));
            case "userIdentity" ->
                parts.isByService = JsonTree.read(parser).get("type").is("Service");
            default -> parser.skipChildren();
          }
        });
    byte[] key = parts.key;
    byte[] image = parts.image;
    if (key == null) {
      throw new IOException(
          "malformed response: stream record " + record.eventId() + " has no Keys");
    }
    long millis = record.createdAt().toEpochMilli();
    if (record.eventName() == EventName.REMOVE) {
      return new Converted(
          Entry.of(Entry.Kind.DELETE, key), parts.isByService, parts.oldImage, millis);
    }
    return new Converted(
        image == null ? Entry.of(Entry.Kind.REFRESH, key) : new Entry(Entry.Kind.PUT, key, image),
        /* isByService= */ false,
        null,
        millis);
  }

  private void read(String name, JsonParser parser, byte[] json) throws IOException {
    if (name.equals("Keys")) {
      key = ItemJson.slice(parser, json);
    } else if (name.equals("NewImage") && parser.hasToken(JsonToken.START_OBJECT)) {
      image = ItemJson.slice(parser, json);
    } else if (name.equals("OldImage") && parser.hasToken(JsonToken.START_OBJECT)) {
      oldImage = ItemJson.slice(parser, json);
    } else {
      parser.skipChildren();
    }
  }
}
