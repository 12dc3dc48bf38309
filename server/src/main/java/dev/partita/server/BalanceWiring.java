package dev.partita.server;

import dev.partita.base.NodeId;
import dev.partita.engine.balance.Balancer;
import dev.partita.engine.balance.ClusterChanges;
import dev.partita.engine.balance.LoadExchange;
import dev.partita.engine.balance.LoadMeter;
import dev.partita.server.cluster.ClusterConfiguration;

/** Connects the balancer to a region. */
final class BalanceWiring {
  private BalanceWiring() {}

  /** Starts to report loads, and to balance whenever this node leads the metadata group. */
  static Balancer start(Region region) {
    NodeBasics basics = region.basics();
    DataGroups groups = region.groups();
    ClusterConfiguration cluster = basics.configuration().cluster();
    ClusterLink link = region.link();
    NodeId here = cluster == null ? new NodeId("local") : cluster.node();
    LoadMeter meter =
        new LoadMeter(
            groups.catalog(),
            groups.groups(),
            groups.replicas(),
            basics.capacities(),
            basics.clock());
    Balancer balancer =
        new Balancer(
            here,
            groups.catalog(),
            new LoadExchange(here, meter, link == null ? null : link.network(), basics.scheduler()),
            ClusterChanges.of(groups.changes(), region.flows().moves(), region.flows().splitter()),
            basics.scheduler(),
            basics.clock(),
            basics.configuration().balance());
    balancer.start();
    return balancer;
  }
}
