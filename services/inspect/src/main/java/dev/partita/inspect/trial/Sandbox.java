package dev.partita.inspect.trial;

import dev.partita.model.api.Database;
import dev.partita.model.api.Operation;
import java.io.IOException;
import java.util.List;

/** An empty database on the heap that no client can reach. */
public interface Sandbox extends AutoCloseable {
  /** Opens sandboxes. */
  interface Factory {
    /** Opens one that refuses writes from {@code bytesMax} on. */
    Sandbox open(long bytesMax) throws IOException;
  }

  /** Executes requests. */
  Database database();

  /** The operations of {@link #database} that bring their own requests. */
  List<Operation<?>> operations();

  @Override
  void close();
}
