package dev.partita.engine.router;

import dev.partita.engine.group.ItemReader;
import dev.partita.engine.group.ReplicationGroup;
import org.jspecify.annotations.Nullable;

/**
 * Lets eventually consistent reads see a past state, like reads of a replica that lags; only where
 * a test of an application requests it.
 */
public interface StaleReads {

  /** Whether reads of a table may see a past state at present. */
  boolean arePossible(String tableName);

  /** The state of a group that the next such read of a table sees; null for the present one. */
  @Nullable PastState state(ReplicationGroup group, String tableName);

  /** A state of a group that is kept until it is closed. */
  interface PastState extends AutoCloseable {
    /** Reads of that state. */
    ItemReader items();

    @Override
    void close();
  }
}
