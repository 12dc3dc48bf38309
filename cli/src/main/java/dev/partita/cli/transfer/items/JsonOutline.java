package dev.partita.cli.transfer.items;

import dev.partita.cli.transfer.items.JsonScanner.SyntaxException;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Looks ahead at an object to find out whether it is one record or contains many. An object that
 * has the table's partition key is always a record.
 */
final class JsonOutline {
  /** What an object is. */
  enum Kind {
    RECORD,
    /** The output of Scan, Query or ExecuteStatement, or a page of dynamodump. */
    PAGE,
    /** A BatchWriteItem request, or its member RequestItems. */
    BATCH,
    /** A model of NoSQL Workbench. */
    MODEL
  }

  private final JsonScanner json;
  private final TargetTable target;
  private final SequencedSet<String> tables = new LinkedHashSet<>();
  private Kind kind = Kind.RECORD;

  private JsonOutline(JsonScanner json, TargetTable target) {
    this.json = json;
    this.target = target;
  }

  /** Examines the next object, or its first 8 MiB, without consuming it. */
  static JsonOutline of(JsonScanner json, TargetTable target) throws IOException {
    JsonOutline outline = new JsonOutline(json, target);
    JsonScanner.Mark start = json.mark();
    try {
      json.members(outline::member);
    } catch (SyntaxException _) {
      // What was seen decides. The error is reported when the object is read.
    }
    json.reset(start);
    return outline;
  }

  Kind kind() {
    return kind;
  }

  /** The tables that a batch or a model names. */
  SequencedSet<String> tables() {
    return tables;
  }

  private boolean member(String name) throws IOException {
    int first = json.peek();
    if (first != '[' && target.isPartitionKey(name)) {
      kind = Kind.RECORD;
      return false;
    }
    if (first == '{' && name.equals("RequestItems")) {
      json.members(this::member);
    } else if (first == '[') {
      if (name.equals("Items") && kind == Kind.RECORD) {
        kind = Kind.PAGE;
      }
      json.elements(() -> element(name));
    } else {
      json.skipValue();
    }
    return true;
  }

  private void element(String array) throws IOException {
    if (json.peek() != '{') {
      json.skipValue();
      return;
    }
    json.members(name -> {
      if (array.equals("DataModel") && name.equals("TableName") && json.peek() == '"') {
        tables.add(json.string());
        kind = Kind.MODEL;
        return true;
      }
      if (name.equals("PutRequest") || name.equals("DeleteRequest")) {
        kind = Kind.BATCH;
        tables.add(array);
      }
      json.skipValue();
      return true;
    });
  }
}
