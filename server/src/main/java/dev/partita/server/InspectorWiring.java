package dev.partita.server;

import dev.partita.inspect.Inspection;
import dev.partita.inspect.capture.Inspector;
import dev.partita.inspect.capture.InspectorPool;
import dev.partita.protocol.RequestObserver;
import dev.partita.server.cluster.ClusterConfiguration;
import java.util.Objects;

/** Connects the request inspector to a region. Not loaded without {@code --inspect}. */
record InspectorWiring(Inspector inspector, Inspection inspection) {
  static InspectorWiring start(Parts parts, Region region) {
    NodeBasics basics = region.basics();
    AccountStorage account = basics.account();
    InspectorPool pool =
        account == null
            ? new InspectorPool(basics.configuration().memory().heapBytes() / basics.regionCount())
            : Objects.requireNonNull(account.inspectors());
    Inspector inspector =
        parts.open(new Inspector(region.catalog(), pool, basics.clock(), basics.serviceClock()));
    ClusterConfiguration cluster = basics.configuration().cluster();
    ClusterLink link = region.link();
    return new InspectorWiring(
        inspector,
        new Inspection(
            inspector,
            region.catalog(),
            cluster == null ? "server" : cluster.node().text(),
            link == null ? null : link.network()));
  }

  RequestObserver observer() {
    return inspector;
  }
}
