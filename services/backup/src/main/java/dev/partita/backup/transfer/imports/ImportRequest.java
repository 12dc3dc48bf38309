package dev.partita.backup.transfer.imports;

import dev.partita.backup.transfer.FileFormat;
import dev.partita.backup.transfer.S3Location;
import dev.partita.backup.transfer.load.LoadInput;
import dev.partita.engine.operation.table.schema.CreateTableRequest;
import dev.partita.itemfile.RecordReader;
import dev.partita.model.AttributeType;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiException;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** ImportTable. */
record ImportRequest(
    LoadInput input,
    @Nullable FormatOptions options,
    CreateTableRequest table,
    @Nullable String clientToken) {
  record FormatOptions(@Nullable Csv csv) {
    static StructureBinding<FormatOptions> bind(Slots slots) {
      Slot<Csv> csv = slots.structure("Csv", Csv::bind);
      return input -> new FormatOptions(csv.get(input));
    }

    AnswerMembers describe() {
      return new AnswerMembers()
          .add(
              "Csv",
              csv == null
                  ? null
                  : new AnswerMembers()
                      .add("Delimiter", csv.delimiter)
                      .addTexts("HeaderList", csv.header));
    }
  }

  record Csv(@Nullable String delimiter, @Nullable List<String> header) {
    static StructureBinding<Csv> bind(Slots slots) {
      Slot<String> delimiter = slots.string("Delimiter");
      Slot<List<String>> header = slots.stringList("HeaderList");
      return input -> new Csv(delimiter.get(input), header.get(input));
    }
  }

  static StructureBinding<ImportRequest> bind(Slots slots) {
    Slot<S3Location> source = slots.structure("S3BucketSource", S3Location::bindSource);
    StructureBinding<LoadInput> files = LoadInput.bind(slots, source::require);
    Slot<FormatOptions> options = slots.structure("InputFormatOptions", FormatOptions::bind);
    Slot<CreateTableRequest> table =
        slots.structure("TableCreationParameters", CreationParameters::bind);
    Slot<String> token = slots.string("ClientToken");
    return input ->
        new ImportRequest(
            files.bind(input), options.get(input), table.require(input), token.get(input));
  }

  private Csv csv() {
    return options == null || options.csv == null ? new Csv(null, null) : options.csv;
  }

  void check() {
    if (options != null && options.csv != null && input.format() != FileFormat.CSV) {
      throw ApiException.validation(
          "Invalid Request: Unsupported InputFormatOptions for the given input format: "
              + input.format()
              + ".");
    }
    List<String> header = csv().header;
    if (header != null && new HashSet<>(header).size() < header.size()) {
      throw ApiException.validation("Invalid Request: HeaderList contains duplicates");
    }
  }

  RecordReader open(InputStream content) throws IOException {
    return switch (input.format()) {
      case DYNAMODB_JSON -> RecordReader.json(content, /* conditions= */ false);
      case ION -> RecordReader.ion(content, /* conditions= */ false);
      case CSV ->
          RecordReader.csv(
              content,
              Objects.requireNonNullElse(csv().delimiter, ",").charAt(0),
              csv().header,
              keyTypes(),
              vectorAttributes());
    };
  }

  private Set<String> vectorAttributes() {
    Set<String> names = new HashSet<>();
    if (table.vectorIndexes() != null) {
      table.vectorIndexes().forEach(index -> names.add(index.vectorAttribute()));
    }
    return names;
  }

  private Map<String, AttributeType> keyTypes() {
    Map<String, AttributeType> types = new HashMap<>();
    Objects.requireNonNull(table.attributeDefinitions())
        .forEach(key -> types.put(key.attributeName(), key.attributeType()));
    return types;
  }
}
