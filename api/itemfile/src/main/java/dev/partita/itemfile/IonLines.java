package dev.partita.itemfile;

import com.amazon.ion.util.IonTextUtils;
import dev.partita.model.AttributeType;
import dev.partita.model.Item;
import dev.partita.model.ItemVisitor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Writes Ion text with a version marker on each line, which the library's writer cannot do. */
final class IonLines implements RecordWriter, ItemVisitor {
  private static final char LAST_CONTROL = 0x9f;

  private final StringBuilder line = new StringBuilder();

  @Override
  public void item(OutputStream out, Item item) throws IOException {
    line.append("$ion_1_0 {");
    field("Item", item);
    finish(out, "}\n");
  }

  @Override
  public void change(OutputStream out, Change change) throws IOException {
    line.append("$ion_1_0 {Record:{");
    field("Keys", change.keys());
    field("Metadata", change.metadata());
    field("OldImage", change.oldImage());
    field("NewImage", change.newImage());
    finish(out, "}}\n");
  }

  private void field(String name, @Nullable Item item) {
    if (item != null) {
      separated().append(name).append(":{");
      item.walk(this);
      endMap();
    }
  }

  private void finish(OutputStream out, String end) throws IOException {
    byte[] bytes = line.append(end).toString().getBytes(StandardCharsets.UTF_8);
    line.setLength(0);
    out.write(bytes);
  }

  private StringBuilder separated() {
    char last = line.charAt(line.length() - 1);
    return last == '{' || last == '[' || last == ':' ? line : line.append(',');
  }

  @Override
  public void name(String name) {
    separated().append(IonTextUtils.printSymbol(name)).append(':');
  }

  @Override
  public void string(String value) {
    // The library would escape all characters beyond ASCII; AWS writes them as UTF-8.
    separated().append('"');
    try {
      for (int index = 0; index < value.length(); index++) {
        char next = value.charAt(index);
        if (next > LAST_CONTROL) {
          line.append(next);
        } else {
          IonTextUtils.printStringCodePoint(line, next);
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    line.append('"');
  }

  @Override
  public void number(String text) {
    separated().append(IonTextUtils.printDecimal(new BigDecimal(text).stripTrailingZeros()));
  }

  @Override
  public void binary(byte[] source, int offset, int length) {
    byte[] content = Arrays.copyOfRange(source, offset, offset + length);
    separated().append("{{").append(Base64.getEncoder().encodeToString(content)).append("}}");
  }

  @Override
  public void bool(boolean value) {
    separated().append(value);
  }

  @Override
  public void nullValue() {
    separated().append("null");
  }

  @Override
  public void startList(int size) {
    separated().append('[');
  }

  @Override
  public void endList() {
    line.append(']');
  }

  @Override
  public void startMap(int size) {
    separated().append('{');
  }

  @Override
  public void endMap() {
    line.append('}');
  }

  @Override
  public void startSet(AttributeType type, int size) {
    separated().append("$dynamodb_").append(type.name()).append("::[");
  }

  @Override
  public void endSet() {
    endList();
  }
}
