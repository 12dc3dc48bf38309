package dev.partita.cli.transfer.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.partita.client.JsonTree;
import dev.partita.itemfile.TextReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects the format of a schema file and reads its tables. */
public final class SchemaFile {
  private static final int CHARS_MAX = 16 << 20;
  private static final String EXPIRY = "TimeToLiveDescription";
  private static final Pattern JSON_SCHEMA =
      Pattern.compile(
          "\"(KeySchema|AttributeDefinitions|DataModel)\"\\s*+:\\s*+\\["
              + "|\"Type\"\\s*+:\\s*+\"AWS::|\"AWSTemplateFormatVersion\"");

  private final Map<String, String> parameters;
  private final Consumer<String> notes;
  private final Set<String> usedParameters = new HashSet<>();
  private final List<TableSchema> tables = new ArrayList<>();

  /** The last description, to which a following description of time to live belongs. */
  private @Nullable JsonTree described;

  private SchemaFile(Map<String, String> parameters, Consumer<String> notes) {
    this.parameters = parameters;
    this.notes = notes;
  }

  /** Whether JSON that starts like this defines tables. */
  public static boolean definesTables(String start) {
    return JSON_SCHEMA.matcher(start).find();
  }

  /**
   * Reads the tables of a file; there may be none.
   *
   * @param parameters values for a template's references
   * @param notes receives what is skipped, apart from settings of tables
   * @throws IOException if the file is no schema; the message names it and explains why
   */
  public static List<TableSchema> read(
      Path file, @Nullable Charset encoding, Map<String, String> parameters, Consumer<String> notes)
      throws IOException {
    String text = TextReader.readAll(file, encoding, CHARS_MAX);
    SchemaFile schema = new SchemaFile(parameters, note -> notes.accept(file + ": " + note));
    try {
      for (JsonTree value : parse(text)) {
        for (JsonTree document : value.elements().isEmpty() ? List.of(value) : value.elements()) {
          schema.add(document);
        }
      }
    } catch (IOException invalid) {
      throw new IOException(file + ": " + invalid.getMessage(), invalid);
    }
    Set<String> unused = new TreeSet<>(parameters.keySet());
    unused.removeAll(schema.usedParameters);
    unused.forEach(name -> schema.notes.accept("no table uses the parameter " + name));
    return schema.tables;
  }

  private static List<JsonTree> parse(String text) throws IOException {
    String start = text.stripLeading();
    if (start.isEmpty()) {
      throw new IOException("the file is empty");
    }
    if (!start.startsWith("{") && !start.startsWith("[")) {
      return YamlDocuments.parse(text).stream().filter(JsonTree::isThere).toList();
    }
    try {
      return JsonTree.parseAll(text.getBytes(StandardCharsets.UTF_8));
    } catch (JsonProcessingException invalid) {
      String line =
          invalid.getLocation() == null ? "" : "line " + invalid.getLocation().getLineNr() + ": ";
      throw new IOException(line + "invalid JSON: " + JsonTree.reason(invalid), invalid);
    } catch (NumberFormatException invalid) {
      throw new IOException("a number is out of range", invalid);
    }
  }

  private void add(JsonTree document) throws IOException {
    JsonTree table = document;
    for (String wrapper : List.of("Table", "TableDescription", "Properties")) {
      table = document.get(wrapper).isThere() ? document.get(wrapper) : table;
    }
    References references = new References(document, parameters, usedParameters);
    if (table.get("KeySchema").isThere()) {
      described = references.resolve(table);
      tables.add(settings(described, document));
    } else if (document.get(EXPIRY).isThere() && described != null) {
      tables.set(tables.size() - 1, settings(described, document));
    } else if (Template.isOne(document)) {
      described = null;
      tables.addAll(Template.read(document, references, notes));
    } else if (document.get("DataModel").isThere()) {
      described = null;
      for (JsonTree modelled : document.get("DataModel").elements()) {
        tables.add(WorkbenchModel.read(modelled));
      }
    } else {
      throw new IOException(
          "not a schema; expected the output of describe-table, the input or output of"
              + " create-table, a CloudFormation, SAM or serverless template, or a NoSQL Workbench"
              + " model");
    }
  }

  private static TableSchema settings(JsonTree table, JsonTree document) throws IOException {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    table.members().forEach((name, value) -> members.put(name, value.value()));
    members.put(EXPIRY, document.get(EXPIRY).value());
    String label = ("table " + table.get("TableName").text()).strip();
    return TableSettings.read(label, new JsonTree(members), List.of());
  }
}
