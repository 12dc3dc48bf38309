package dev.partita.itemfile;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.NumberRuleException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads CSV. Rows without any value are skipped. */
final class CsvRecords extends RecordReader {
  private final Iterator<CsvRecord> rows;
  private final Map<String, AttributeType> types;
  private final @Nullable List<String> givenHeader;
  private @Nullable List<String> header;

  CsvRecords(
      InputStream in,
      char delimiter,
      @Nullable List<String> header,
      Map<String, AttributeType> types) {
    super(in);
    this.givenHeader = header;
    this.types = types;
    this.rows =
        CsvReader.builder()
            .fieldSeparator(delimiter)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .allowUnclosedQuote(false)
            .maxBufferSize(VALUE_CHARS_MAX)
            .build(
                CsvRecordHandler.builder()
                    .maxFieldSize(VALUE_CHARS_MAX)
                    .maxRecordSize(VALUE_CHARS_MAX)
                    .build(),
                text)
            .iterator();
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

  @Override
  String describe(Exception failure) {
    Throwable cause = failure.getCause();
    return super.describe(failure)
        + (cause == null
            ? ""
            : ": " + String.valueOf(cause.getMessage()).lines().findFirst().orElse(""));
  }

  private @Nullable List<String> nextRow() {
    while (rows.hasNext()) {
      List<String> fields = rows.next().getFields();
      if (fields.size() == 1
          && fields.getFirst().isBlank()
          && header != null
          && header.size() > 1) {
        continue;
      }
      for (String field : fields) {
        if (!field.isEmpty()) {
          return fields;
        }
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

  private AttributeValue value(RecordBuilder record, String column, String field)
      throws IOException {
    AttributeType type = types.get(column);
    try {
      if (type == AttributeType.N) {
        return AttributeValue.NumberValue.of(record.number(field));
      }
      return type == AttributeType.B
          ? new AttributeValue.BinaryValue(record.binary(Base64.getDecoder().decode(field)))
          : new AttributeValue.StringValue(record.text(field));
    } catch (NumberRuleException | IllegalArgumentException invalid) {
      return record.reject("Column " + column + ": " + invalid.getMessage());
    }
  }
}
