package dev.partita.dax.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.BufferRecycler;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.core.util.RecyclerPool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value that is parsed one level at a time, so that items never become trees. Methods throw
 * {@link UncheckedIOException} if the text is not JSON. Not thread-safe.
 */
public final class Json {
  /** A member that does not exist, or is null. */
  public static final Json MISSING = scalar("");

  /** Shared: the default pool is per thread, and each request has a new virtual thread. */
  private static final RecyclerPool<BufferRecycler> BUFFERS = JsonRecyclerPools.newBoundedPool(32);

  private static final StreamReadConstraints CONSTRAINTS =
      StreamReadConstraints.builder().maxNameLength(1 << 20).build();

  private final @Nullable Document document;
  private final int start;
  private final int length;
  private final String text;
  private @Nullable Map<String, Json> members;

  /** Has its own factory, because a factory keeps the names that its parsers have seen. */
  private record Document(byte[] bytes, JsonFactory factory) {}

  private Json(@Nullable Document document, int start, int length, String text) {
    this.document = document;
    this.start = start;
    this.length = length;
    this.text = text;
  }

  private static Json scalar(String text) {
    return new Json(null, 0, 0, text);
  }

  static JsonFactory factory() {
    return new JsonFactoryBuilder()
        .recyclerPool(BUFFERS)
        .streamReadConstraints(CONSTRAINTS)
        .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
        .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
        .build();
  }

  /** Wraps a JSON object. */
  public static Json parse(byte[] bytes) {
    return new Json(new Document(bytes, factory()), 0, bytes.length, "");
  }

  /** Whether there is a value. */
  @SuppressWarnings("ReferenceEquality")
  public boolean exists() {
    return this != MISSING;
  }

  /** A string or number as text; empty for anything else. */
  public String text() {
    return text;
  }

  /** A number; 0 if missing. */
  public double number() {
    return exists() ? Double.parseDouble(text) : 0;
  }

  /** A member of an object, or {@link #MISSING}. */
  public Json get(String name) {
    return members().getOrDefault(name, MISSING);
  }

  /** The members of an object; empty for anything else. */
  public Map<String, Json> members() {
    if (document == null) {
      return Map.of();
    }
    if (members == null) {
      Map<String, Json> found = new LinkedHashMap<>();
      try (JsonParser parser = parser()) {
        parser.nextToken();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
          parser.nextToken();
          found.put(name, child(parser));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      members = found;
    }
    return members;
  }

  /** The elements of an array; empty for anything else. */
  public List<Json> elements() {
    List<Json> found = new ArrayList<>();
    if (document != null) {
      try (JsonParser parser = parser()) {
        if (parser.nextToken() == JsonToken.START_ARRAY) {
          while (parser.nextToken() != JsonToken.END_ARRAY) {
            found.add(child(parser));
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return found;
  }

  /** A parser before the first token of this object or array. */
  JsonParser parser() throws IOException {
    if (document == null) {
      throw new IOException("expected a JSON object");
    }
    return document.factory.createParser(document.bytes, start, length);
  }

  private Json child(JsonParser parser) throws IOException {
    if (!parser.currentToken().isStructStart()) {
      return parser.currentToken() == JsonToken.VALUE_NULL ? MISSING : scalar(parser.getText());
    }
    int from = (int) parser.currentTokenLocation().getByteOffset();
    parser.skipChildren();
    int to = (int) parser.currentLocation().getByteOffset();
    return new Json(document, start + from, to - from, "");
  }
}
