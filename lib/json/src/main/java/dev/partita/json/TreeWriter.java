package dev.partita.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes trees in the format of a factory. A format with more types overrides {@link #write}.
 * Thread-safe.
 */
public class TreeWriter {
  /** The white space between tokens. */
  public enum Layout {
    /** None. */
    COMPACT,
    /** A line for each member and a final line feed; only for JSON. */
    INDENTED
  }

  private final JsonFactory factory;
  private final Nulls nulls;
  private final Layout layout;

  /** Creates a writer. */
  public TreeWriter(JsonFactory factory, Nulls nulls, Layout layout) {
    this.factory = factory;
    this.nulls = nulls;
    this.layout = layout;
  }

  /** Encodes a tree. In JSON, characters above U+FFFF are escaped. */
  public final byte[] toBytes(@Nullable Object tree) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = factory.createGenerator(bytes)) {
      writeDocument(out, tree);
    } catch (IOException tooDeep) {
      throw new UncheckedIOException(tooDeep);
    }
    return bytes.toByteArray();
  }

  /** Encodes a tree as JSON, and escapes only what JSON requires. */
  public final String toText(@Nullable Object tree) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = factory.createGenerator(text)) {
      writeDocument(out, tree);
    } catch (IOException tooDeep) {
      throw new UncheckedIOException(tooDeep);
    }
    return text.toString();
  }

  private void writeDocument(JsonGenerator out, @Nullable Object tree) throws IOException {
    if (layout == Layout.INDENTED) {
      write(out.useDefaultPrettyPrinter(), tree);
      out.writeRaw('\n');
    } else {
      write(out, tree);
    }
  }

  /**
   * Writes one value, and is called for each value inside it. Integer, Long and Double are numbers.
   * A type that JSON lacks, such as an enum or an Instant, becomes its {@code toString()}.
   */
  protected void write(JsonGenerator out, @Nullable Object value) throws IOException {
    switch (value) {
      case null -> out.writeNull();
      case String text -> out.writeString(text);
      case Map<?, ?> members -> {
        out.writeStartObject();
        for (Map.Entry<?, ?> member : members.entrySet()) {
          if (member.getValue() != null || nulls == Nulls.KEEP) {
            out.writeFieldName(String.valueOf(member.getKey()));
            write(out, member.getValue());
          }
        }
        out.writeEndObject();
      }
      case Iterable<?> elements -> {
        out.writeStartArray();
        for (Object element : elements) {
          if (element != null || nulls == Nulls.KEEP) {
            write(out, element);
          }
        }
        out.writeEndArray();
      }
      case Boolean truth -> out.writeBoolean(truth);
      case Integer number -> out.writeNumber(number);
      case Long number -> out.writeNumber(number);
      case Double number -> out.writeNumber(number);
      case Object other -> out.writeString(other.toString());
    }
  }
}
