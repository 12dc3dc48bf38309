package dev.partita.server;

import dev.partita.base.NodeId;
import dev.partita.engine.balance.Balancer;
import dev.partita.engine.balance.ClusterChanges;
import dev.partita.engine.balance.LoadExchange;
import dev.partita.engine.balance.LoadMeter;
import dev.partita.engine.testcontrol.TestControls;
import dev.partita.server.cluster.ClusterConfiguration;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
            basics.clock(),
            () -> busyNanos(basics.controls()));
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

  /** Of the average processor, and of the machine that a test's write cap imitates. */
  private static List<Long> busyNanos(@Nullable TestControls controls) {
    Duration cpu = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    return List.of(
        cpu.toNanos() / Runtime.getRuntime().availableProcessors(),
        controls == null ? 0 : controls.writeCap().busyNanos());
  }
}
