package dev.partita.itemfile;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.partita.base.Bytes;
import dev.partita.model.AttributeValue;
import dev.partita.model.ItemSizes;
import dev.partita.protocol.json.ValueRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads DynamoDB JSON. Line breaks do not matter. */
final class JsonRecords extends RecordReader {
  /** Names are data here: a cache of them would grow with the file. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(2 * DEPTH_MAX)
                  .maxNameLength(VALUE_CHARS_MAX)
                  .maxStringLength(VALUE_CHARS_MAX)
                  .build())
          .build();

  private final JsonParser parser;
  private final boolean conditions;
  private RecordBuilder record = new RecordBuilder();

  JsonRecords(TextReader in, boolean conditions) throws IOException {
    super(in);
    this.parser = JSON.createParser(text);
    this.conditions = conditions;
  }

  @Override
  @Nullable FileRecord parse() throws IOException {
    if (parser.nextToken() == null) {
      return null;
    }
    expect(JsonToken.START_OBJECT, "an object");
    record = new RecordBuilder();
    for (String name = nextField(); name != null; name = nextField()) {
      record.enter(name, conditions);
      if (parser.hasToken(JsonToken.VALUE_NULL)) {
        continue;
      }
      switch (name) {
        case RecordBuilder.CONDITION -> record.condition = record.text(string());
        case RecordBuilder.NAMES -> record.names = names();
        case RecordBuilder.VALUES -> record.values = attributes(1);
        default -> record.item = attributes(1);
      }
    }
    return record.build();
  }

  @Override
  String describe(Exception failure) {
    String reason =
        failure instanceof JsonProcessingException json
            ? json.getOriginalMessage()
            : super.describe(failure);
    // Drop Jackson's references to its own settings.
    return "Line "
        + parser.currentLocation().getLineNr()
        + ": "
        + reason.replaceAll(", from `[^`]*`|Source: REDACTED[^;]*; ", "");
  }

  /** Moves to the value of the next field and returns its name; null at the end of the object. */
  private @Nullable String nextField() throws IOException {
    String name = parser.nextFieldName();
    if (name != null) {
      parser.nextToken();
    }
    return name;
  }

  private Map<String, String> names() throws IOException {
    expect(JsonToken.START_OBJECT, "an object");
    Map<String, String> names = new LinkedHashMap<>();
    for (String name = nextField(); name != null; name = nextField()) {
      record.put(names, name, record.text(string()));
    }
    return names;
  }

  private Map<String, AttributeValue> attributes(int level) throws IOException {
    expect(JsonToken.START_OBJECT, "an object");
    Map<String, AttributeValue> attributes = new LinkedHashMap<>(level == 1 ? 16 : 2);
    for (String name = nextField(); name != null; name = nextField()) {
      record.put(attributes, name, value(level));
    }
    return attributes;
  }

  private AttributeValue value(int level) throws IOException {
    expect(JsonToken.START_OBJECT, "a typed value such as {\"S\":\"text\"}");
    if (level > ItemSizes.LEVELS_MAX) {
      parser.skipChildren();
      return record.reject(ValueRules.TOO_DEEP);
    }
    AttributeValue result = null;
    for (String type = nextField(); type != null; type = nextField()) {
      if (!parser.hasToken(JsonToken.VALUE_NULL)) {
        AttributeValue value = typed(type, level);
        result = result == null ? value : record.reject(ValueRules.SEVERAL);
      }
    }
    return result == null ? record.reject(ValueRules.EMPTY) : result;
  }

  private AttributeValue typed(String type, int level) throws IOException {
    return switch (type) {
      case "S" -> new AttributeValue.StringValue(record.text(string()));
      case "N" -> AttributeValue.NumberValue.of(record.number(string()));
      case "B" -> new AttributeValue.BinaryValue(binary());
      case "BOOL" -> AttributeValue.BooleanValue.of(parser.getBooleanValue());
      case "NULL" ->
          parser.getBooleanValue()
              ? AttributeValue.NullValue.NULL
              : record.reject(ValueRules.FALSE_NULL);
      case "M" -> record.map(attributes(level + 1));
      case "L" -> list(level + 1);
      case "SS" -> record.stringSet(members(() -> record.text(string())));
      case "NS" -> record.numberSet(members(() -> record.number(string())));
      case "BS" -> record.binarySet(members(this::binary));
      default -> throw new MalformedFileException("Unknown attribute type '" + type + "'");
    };
  }

  private AttributeValue list(int level) throws IOException {
    expect(JsonToken.START_ARRAY, "an array");
    List<AttributeValue> elements = new ArrayList<>(0);
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      record.addElement(elements, value(level));
    }
    return record.list(elements);
  }

  private <T> List<T> members(ValueParser<T> member) throws IOException {
    expect(JsonToken.START_ARRAY, "an array");
    List<T> members = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      record.addMember(members, member.parse());
    }
    return members;
  }

  private Bytes binary() throws IOException {
    return record.binary(Base64.getDecoder().decode(string()));
  }

  private String string() throws IOException {
    expect(JsonToken.VALUE_STRING, "a string");
    return parser.getText();
  }

  private void expect(JsonToken token, String description) throws IOException {
    if (!parser.hasToken(token)) {
      throw new MalformedFileException(
          "Expected " + description + ", but found " + parser.getText());
    }
  }
}
