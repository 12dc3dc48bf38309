package dev.partita.itemfile;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.NumberRuleException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads CSV. Rows without any value are skipped. */
final class CsvRecords extends RecordReader {
  private final CsvRows rows;
  private final Map<String, AttributeType> types;
  private final Set<String> vectors;
  private final @Nullable List<String> givenHeader;
  private @Nullable List<String> header;

  CsvRecords(
      TextReader in,
      char delimiter,
      @Nullable List<String> header,
      Map<String, AttributeType> types,
      Set<String> vectors) {
    super(in);
    this.givenHeader = header;
    this.types = types;
    this.vectors = vectors;
    this.rows = new CsvRows(text, delimiter, VALUE_CHARS_MAX, /* padded= */ false);
  }

  @Override
  @Nullable FileRecord parse() throws IOException {
    if (header == null) {
      header = givenHeader == null ? nextRow() : givenHeader;
      if (header == null) {
        return null;
      }
      if (!types.isEmpty() && Collections.disjoint(types.keySet(), header)) {
        throw new MalformedFileException(
            "The header has none of the key columns %s; check the delimiter and first row: %s"
                .formatted(new TreeSet<>(types.keySet()), header));
      }
      Set<String> seen = new HashSet<>();
      for (String name : header) {
        if (!name.isEmpty() && !seen.add(name)) {
          throw new MalformedFileException("Duplicate column '" + name + "' in the header");
        }
      }
    }
    List<String> fields = nextRow();
    return fields == null ? null : record(header, fields);
  }

  private @Nullable List<String> nextRow() throws IOException {
    for (List<String> fields = rows.next(); fields != null; fields = rows.next()) {
      boolean blank = fields.size() == 1 && fields.getFirst().isBlank();
      if (!blank || header == null || header.size() == 1) {
        return fields;
      }
    }
    return null;
  }

  private FileRecord record(List<String> columns, List<String> fields) throws IOException {
    if (fields.size() != columns.size()) {
      return new FileRecord.Invalid(
          "The row has %d fields, but the header has %d; check the delimiter and quotes"
              .formatted(fields.size(), columns.size()));
    }
    RecordBuilder record = new RecordBuilder();
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    for (int index = 0; index < fields.size(); index++) {
      if (!fields.get(index).isEmpty()) {
        String column = columns.get(index);
        record.put(item, column, value(record, column, fields.get(index)));
      }
    }
    record.item = item;
    return record.build();
  }

  private static AttributeValue vector(RecordBuilder record, String field) {
    if (!field.startsWith("[") || !field.endsWith("]")) {
      throw new IllegalArgumentException("a vector is a list of numbers, such as [0.5, 1]");
    }
    List<AttributeValue> elements = new ArrayList<>();
    // Not String.split, which would hold all parts of a field of megabytes at once.
    for (int start = 1; start < field.length(); ) {
      int comma = field.indexOf(',', start);
      int end = comma < 0 ? field.length() - 1 : comma;
      String number = field.substring(start, end).strip();
      record.addElement(elements, AttributeValue.NumberValue.of(record.number(number)));
      start = end + 1;
    }
    return record.list(elements);
  }

  private AttributeValue value(RecordBuilder record, String column, String field)
      throws IOException {
    AttributeType type = types.get(column);
    try {
      if (type == AttributeType.N) {
        return AttributeValue.NumberValue.of(record.number(field));
      }
      if (type == null && vectors.contains(column)) {
        return vector(record, field.strip());
      }
      return type == AttributeType.B
          ? new AttributeValue.BinaryValue(record.binary(Base64.getDecoder().decode(field)))
          : new AttributeValue.StringValue(record.text(field));
    } catch (NumberRuleException | IllegalArgumentException invalid) {
      return record.reject("Column " + column + ": " + invalid.getMessage());
    }
  }
}
