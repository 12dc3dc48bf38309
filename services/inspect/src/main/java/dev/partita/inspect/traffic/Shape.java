package dev.partita.inspect.traffic;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;

/**
 * What the requests of an access pattern have in common.
 *
 * @param table several names are joined by commas; empty if there is none
 * @param index empty for the table itself
 * @param text the expressions and options, with a question mark for each value
 */
public record Shape(
    String operation,
    @Name("TableName") String table,
    @Name("IndexName") String index,
    @Name("Pattern") String text)
    implements JsonRecord {

  /** The table, or table and index. */
  public String resource() {
    return index.isEmpty() ? table : table + "." + index;
  }

  @Override
  public String toString() {
    return (operation + " " + resource() + " " + text).strip();
  }
}
