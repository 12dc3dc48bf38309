package dev.partita.global.control;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.base.Transport;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.group.Groups;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.operation.table.Replicas;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.global.link.RegionLinks;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a region that the control plane of global tables uses.
 *
 * @param cluster reaches the other nodes of this region; null on a single server
 * @param capacities its clock, which tests can shift, measures the rules of the API
 * @param clock dates tables and streams
 */
public record ControlHost(
    TableCatalog catalog,
    Groups groups,
    ControlPlane controlPlane,
    Replicas replicas,
    RegionLinks links,
    @Nullable Transport cluster,
    Capacities capacities,
    ServerIdentity identity,
    Clock clock,
    RandomSource random) {

  String region() {
    return identity.region();
  }

  long serviceMillis() {
    return capacities.clock().wallMillis();
  }
}
