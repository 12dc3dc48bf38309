package dev.partita.server.account;

import dev.partita.http.RequestHandler;
import dev.partita.protocol.WireHandler;
import dev.partita.storage.heap.HeapVolume;
import java.util.Set;

/** The running database of an account. */
public interface AccountDatabase extends AutoCloseable {
  /** Opens databases. */
  interface Factory {
    /** Opens the database in {@code volume}. The caller closes the volume, also after a failure. */
    AccountDatabase open(String accountId, HeapVolume volume) throws AccountException;
  }

  /** Everything that it serves over HTTP. */
  RequestHandler routes();

  /** The entry for DynamoDB requests. */
  WireHandler entry();

  /** The names of its tables. */
  Set<String> tableNames();

  /** The tables that its errors report as removed by a reset. */
  RemovedTables removedTables();

  /** Ends the test controls and admin commands that keep requests waiting. */
  void releaseRequests();

  @Override
  void close();
}
