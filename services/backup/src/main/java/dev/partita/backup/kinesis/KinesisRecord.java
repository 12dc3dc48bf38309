package dev.partita.backup.kinesis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.store.Md5;
import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.Item;
import dev.partita.protocol.encoding.ItemJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A change in the format that DynamoDB sends to Kinesis. */
record KinesisRecord(String partitionKey, byte[] data) {
  private static final JsonFactory JSON = new JsonFactory();

  /** The JSON of an item can be this many times its size. */
  private static final int EXPANSION_MAX = 45;

  /** The size that Kinesis counts. */
  int bytes() {
    return partitionKey.length() + data.length;
  }

  /**
   * The record of a change; null if it is too large for Kinesis. An item keeps its partition key,
   * and a change keeps its event id when it is sent again.
   */
  static @Nullable KinesisRecord of(
      ChangeRecord change, TableDescriptor table, Destination destination, EngineAccess engine)
      throws IOException {
    if (isTooLarge(change.newImage()) || isTooLarge(change.oldImage())) {
      return null;
    }
    byte[] newImage = encode(change.newImage(), destination);
    byte[] oldImage = encode(change.oldImage(), destination);
    String partitionKey =
        HexFormat.of().withUpperCase().formatHex(Md5.of(change.itemKey(), change.itemKey().length));
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(data)) {
      json.writeStartObject();
      json.writeStringField("awsRegion", engine.identity().region());
      json.writeStringField("eventID", eventId(table.uuid(), partitionKey, change));
      json.writeStringField(
          "eventName", !change.hasItem() ? "REMOVE" : change.hadItem() ? "MODIFY" : "INSERT");
      if (change.kind() == ChangeRecord.Kind.EXPIRY) {
        json.writeObjectFieldStart("userIdentity");
        json.writeStringField("type", "Service");
        json.writeStringField("principalId", "dynamodb.amazonaws.com");
        json.writeEndObject();
      } else {
        json.writeNullField("userIdentity");
      }
      json.writeStringField("recordFormat", "application/json");
      json.writeStringField("tableName", table.name());
      json.writeObjectFieldStart("dynamodb");
      long millis =
          engine.serviceClock().translate(HybridLogicalClock.wallMillis(change.writeTime()));
      if (destination.precision() == Destination.Precision.MICROSECOND) {
        json.writeNumberField(
            "ApproximateCreationDateTime",
            millis * 1_000 + HybridLogicalClock.micros(change.writeTime()) % 1_000);
        json.writeStringField("ApproximateCreationDateTimePrecision", "MICROSECOND");
      } else {
        json.writeNumberField("ApproximateCreationDateTime", millis);
      }
      Item image = Objects.requireNonNull(change.hasItem() ? change.newImage() : change.oldImage());
      Item keys = ItemKeys.keyOf(table.keySchema(), image);
      int size = write(json, "Keys", keys, encode(keys, destination));
      size += write(json, "NewImage", change.newImage(), newImage);
      size += write(json, "OldImage", change.oldImage(), oldImage);
      json.writeNumberField("SizeBytes", size);
      json.writeEndObject();
      json.writeStringField("eventSource", "aws:dynamodb");
      json.writeEndObject();
    }
    KinesisRecord record = new KinesisRecord(partitionKey, data.toByteArray());
    return record.bytes() <= KinesisProducer.RECORD_BYTES_MAX ? record : null;
  }

  /** Measures the JSON of an image without keeping it. */
  private static boolean isTooLarge(@Nullable Item image) throws IOException {
    if (image == null || image.size() <= KinesisProducer.RECORD_BYTES_MAX / EXPANSION_MAX) {
      return false;
    }
    ByteCounter counter = new ByteCounter();
    new ItemJson().streamTo(counter).startObject().member("", image).drainTo(counter);
    return counter.bytes > KinesisProducer.RECORD_BYTES_MAX;
  }

  private static final class ByteCounter extends OutputStream {
    private long bytes;

    @Override
    public void write(int oneByte) {
      bytes++;
    }

    @Override
    public void write(byte[] source, int offset, int length) {
      bytes += length;
    }
  }

  /** The salt separates forks and copies, which share the table's id. */
  static String eventId(String tableUuid, String partitionKey, ChangeRecord change) {
    String salt = change.salt() == ChangeRecord.NO_SALT ? "" : "/" + change.salt();
    String event = tableUuid + partitionKey + change.writeTime() + salt;
    return UUID.nameUUIDFromBytes(event.getBytes(UTF_8)).toString();
  }

  /** Source: AWS, "Using Kinesis Data Streams to capture changes to DynamoDB". */
  static byte[] encode(@Nullable Item item, Destination destination) {
    if (item == null) {
      return new byte[0];
    }
    return destination.encodesTwice() ? ItemJson.encodeBinaryTwice(item) : ItemJson.encode(item);
  }

  private static int write(JsonGenerator json, String name, @Nullable Item item, byte[] encoded)
      throws IOException {
    if (item == null) {
      return 0;
    }
    json.writeFieldName(name);
    json.writeRawValue(new String(encoded, UTF_8));
    return item.size();
  }
}
