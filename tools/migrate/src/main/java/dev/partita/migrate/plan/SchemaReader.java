package dev.partita.migrate.plan;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.List;

/** Turns the description of a table into a request that creates one like it. */
@FunctionalInterface
public interface SchemaReader {
  /**
   * A request for CreateTable.
   *
   * @param skipped the members of the description that it does not carry
   */
  record NewTable(JsonTree request, List<String> skipped) {}

  /** Converts a description, which may also have {@code Tags}. */
  NewTable read(JsonTree description) throws IOException;
}
