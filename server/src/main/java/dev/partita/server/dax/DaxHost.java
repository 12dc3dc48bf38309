package dev.partita.server.dax;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.base.Transport;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.engine.system.SystemTable;
import dev.partita.protocol.WireHandler;
import dev.partita.server.cluster.ClusterConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that DAX uses.
 *
 * @param address the address on which the node listens
 * @param shareBytes heap for each of: the caches, requests in progress, and their parsed form
 * @param records must read with strong consistency
 * @param serviceClock the clock that tests may shift
 * @param peers null outside a cluster
 * @param hits is told the requests that the cache serves; null without an inspector
 */
public record DaxHost(
    String address,
    long shareBytes,
    ServerIdentity identity,
    WireHandler entry,
    TableCatalog catalog,
    SystemTable records,
    Clock clock,
    Clock serviceClock,
    RandomSource random,
    @Nullable Peers peers,
    @Nullable WireHandler hits) {
  /** A host without an inspector. */
  public DaxHost(
      String address,
      long shareBytes,
      ServerIdentity identity,
      WireHandler entry,
      TableCatalog catalog,
      SystemTable records,
      Clock clock,
      Clock serviceClock,
      RandomSource random,
      @Nullable Peers peers) {
    this(
        address,
        shareBytes,
        identity,
        entry,
        catalog,
        records,
        clock,
        serviceClock,
        random,
        peers,
        /* hits= */ null);
  }

  /**
   * The node's cluster.
   *
   * @param format the newest format that all its nodes read
   */
  public record Peers(ClusterConfiguration cluster, Transport transport, int format) {}
}
