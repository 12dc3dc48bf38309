package dev.partita.monitoring.requests;

import dev.partita.engine.operation.RequestTarget;
import dev.partita.engine.stream.StreamArn;
import org.jspecify.annotations.Nullable;

/** Finds the tables that requests do not name. */
public interface RequestSources extends RequestTarget.Lookup {
  /** Whether there is a table with this name. */
  boolean isTable(String name);

  /** The table of a PartiQL statement that was carried out lately; null if it is not known. */
  @Override
  @Nullable String tableOf(String statement);

  /** The stream from which an iterator reads; null if there is none. */
  @Override
  @Nullable StreamArn streamOf(String shardIterator);
}
