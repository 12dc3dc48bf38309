package dev.partita.itemfile;

import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the lines of AWS's export files. Not thread-safe. */
public interface RecordWriter {
  static RecordWriter json() {
    return new JsonLines();
  }

  static RecordWriter ion() {
    return new IonLines();
  }

  /** Writes a line of a full export. */
  void item(OutputStream out, Item item) throws IOException;

  /** Writes a line of an incremental export. */
  void change(OutputStream out, Change change) throws IOException;

  /** The net change of one item. */
  record Change(long writeTimeMicros, Item keys, @Nullable Item oldImage, @Nullable Item newImage) {
    Item metadata() {
      return Item.of(
          Map.of(
              "WriteTimestampMicros",
              AttributeValue.NumberValue.of(DecimalNumber.of(writeTimeMicros))));
    }
  }
}
