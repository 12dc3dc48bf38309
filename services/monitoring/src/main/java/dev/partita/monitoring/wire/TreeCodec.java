package dev.partita.monitoring.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.TSFBuilder;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Structures as JSON or CBOR: maps of texts, numbers, truth values, {@link Instant}s, lists and
 * maps. Times become seconds since 1970. Members that are null are left out.
 */
public final class TreeCodec {
  /** JSON. */
  public static final TreeCodec JSON = new TreeCodec(JsonFactory.builder());

  static final TreeCodec CBOR = new TreeCodec(CBORFactory.builder());

  private static final int NESTING_MAX = 50;
  private static final int EPOCH_TAG = 1;
  private static final double MILLIS = 1_000;

  private final JsonFactory factory;

  private TreeCodec(TSFBuilder<?, ?> builder) {
    factory =
        builder
            .streamReadConstraints(
                StreamReadConstraints.builder().maxNestingDepth(NESTING_MAX).build())
            .build();
  }

  /** Reads an object. Nothing is an object without members. */
  public Map<String, Object> read(byte[] body) throws IOException {
    if (body.length == 0) {
      return Map.of();
    }
    try (JsonParser parser = factory.createParser(body)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new IOException("the body is no object");
      }
      return object(parser);
    }
  }

  private static Map<String, Object> object(JsonParser parser) throws IOException {
    Map<String, Object> members = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      Object value = value(parser, parser.nextToken());
      if (value != null) {
        members.put(name, value);
      }
    }
    return members;
  }

  private static @Nullable Object value(JsonParser parser, @Nullable JsonToken token)
      throws IOException {
    return switch (token) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> {
        List<Object> elements = new ArrayList<>();
        for (JsonToken next = parser.nextToken();
            next != JsonToken.END_ARRAY;
            next = parser.nextToken()) {
          Object element = value(parser, next);
          if (element != null) {
            elements.add(element);
          }
        }
        yield elements;
      }
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case null, default -> throw new IOException("no value: " + token);
    };
  }

  /** Writes an object. */
  public byte[] write(Map<String, ?> members) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JsonGenerator generator = factory.createGenerator(out)) {
      write(generator, members);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return out.toByteArray();
  }

  private static void write(JsonGenerator out, Object value) throws IOException {
    switch (value) {
      case Map<?, ?> members -> {
        out.writeStartObject();
        for (Map.Entry<?, ?> member : members.entrySet()) {
          Object content = member.getValue();
          if (content != null) {
            out.writeFieldName(member.getKey().toString());
            write(out, content);
          }
        }
        out.writeEndObject();
      }
      case MapValue map -> write(out, map.entries());
      case Iterable<?> elements -> {
        out.writeStartArray();
        for (Object element : elements) {
          write(out, element);
        }
        out.writeEndArray();
      }
      case Instant time -> {
        if (out instanceof CBORGenerator cbor) {
          cbor.writeTag(EPOCH_TAG);
        }
        out.writeNumber(time.toEpochMilli() / MILLIS);
      }
      case Boolean truth -> out.writeBoolean(truth);
      case Integer number -> out.writeNumber(number);
      case Long number -> out.writeNumber(number);
      case Double number -> out.writeNumber(number);
      case Object text -> out.writeString(text.toString());
    }
  }
}
