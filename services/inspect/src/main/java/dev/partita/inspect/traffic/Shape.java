package dev.partita.inspect.traffic;

import static dev.partita.json.JsonType.TEXT;

import dev.partita.json.RecordCodec;

/**
 * What the requests of an access pattern have in common.
 *
 * @param table several names are joined by commas; empty if there is none
 * @param index empty for the table itself
 * @param text the expressions and options, with a question mark for each value
 */
public record Shape(String operation, String table, String index, String text) {
  /** Its members in JSON. */
  public static final RecordCodec<Shape> CODEC =
      new RecordCodec<>(json ->
          new Shape(
              json.member("Operation", TEXT, Shape::operation),
              json.member("TableName", TEXT, Shape::table),
              json.member("IndexName", TEXT, Shape::index),
              json.member("Pattern", TEXT, Shape::text)));

  /** The table, or table and index. */
  public String resource() {
    return index.isEmpty() ? table : table + "." + index;
  }

  @Override
  public String toString() {
    return (operation + " " + resource() + " " + text).strip();
  }
}
