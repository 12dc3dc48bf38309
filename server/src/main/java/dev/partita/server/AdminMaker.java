package dev.partita.server;

import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.monitoring.requests.RequestCounter;
import dev.partita.monitoring.scaling.RecentScaling;
import dev.partita.peer.PeerNetwork;
import dev.partita.server.admin.AdminCommands;
import dev.partita.server.admin.AdminEndpoint;
import dev.partita.server.admin.BackupRoutes;
import dev.partita.server.admin.ClusterPlace;
import dev.partita.server.admin.NodeParts;
import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.cluster.ClusterMember;
import dev.partita.server.dax.DaxNode;
import dev.partita.server.heat.TableHeat;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the admin endpoint from these parts. A class and not a lambda: linking a lambda would
 * load the classes that it returns and captures.
 *
 * @param address where the node listens, once it does
 * @param started wall time in milliseconds since 1970
 * @param link null if the node is alone
 */
record AdminMaker(
    NodeBasics basics,
    Supplier<InetSocketAddress> address,
    DataGroups groups,
    ControlPlane controlPlane,
    SideFlows flows,
    RequestCounter requests,
    RecentScaling scaling,
    BackupWiring backups,
    @Nullable DaxNode dax,
    long started,
    @Nullable ClusterLink link) {

  /** The maker of a node that starts now. */
  AdminMaker(
      NodeBasics basics,
      Supplier<InetSocketAddress> address,
      DataGroups groups,
      ControlPlane controlPlane,
      SideFlows flows,
      RequestCounter requests,
      RecentScaling scaling,
      BackupWiring backups,
      @Nullable DaxNode dax,
      @Nullable ClusterLink link) {
    this(
        basics,
        address,
        groups,
        controlPlane,
        flows,
        requests,
        scaling,
        backups,
        dax,
        basics.clock().wallMillis(),
        link);
  }

  private @Nullable ClusterPlace place() {
    ClusterConfiguration cluster = basics.configuration().cluster();
    if (cluster == null) {
      return null;
    }
    ClusterMember self = cluster.self();
    InetSocketAddress clients = address.get();
    return new ClusterPlace(
        cluster.cluster().text(),
        self.id().text(),
        self.zone(),
        "http://" + clients.getHostString() + ":" + clients.getPort(),
        basics.configuration().formats().newest());
  }

  AdminEndpoint make() {
    PeerNetwork network = link == null ? null : link.network();
    NodeParts parts =
        new NodeParts(
            basics.identity(),
            groups.catalog(),
            controlPlane,
            groups.groups(),
            flows.changeLogUpkeep(),
            flows.expirySweeper(),
            flows.transactions(),
            basics.capacities(),
            flows.splitter(),
            new TableHeat(
                groups.catalog(),
                groups.groups(),
                basics.capacities(),
                basics.splits(),
                scaling,
                basics.scheduler(),
                basics.configuration().cluster() == null
                    ? null
                    : basics.configuration().cluster().self().id(),
                network),
            basics.scheduler(),
            basics.clock(),
            basics.serviceClock(),
            requests,
            started,
            groups.diskSpace(),
            place(),
            groups.replicas(),
            link == null ? null : link.control(),
            network,
            basics.configuration().testControls() ? basics.controls() : null);
    return new AdminEndpoint(
        basics.configuration().host(),
        address.get(),
        new AdminCommands(
            parts,
            link == null ? null : link.admin(groups.catalog()),
            new BackupRoutes(backups.host(), backups.kinesis()),
            dax));
  }
}
