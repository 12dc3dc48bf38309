package dev.partita.server;

import dev.partita.engine.metadata.MetadataUnavailableException;
import dev.partita.engine.owner.TableOwners;
import dev.partita.engine.testcontrol.LinkFaults;
import dev.partita.engine.testcontrol.TestControls;
import dev.partita.global.control.ControlHost;
import dev.partita.global.control.GlobalTableControl;
import dev.partita.global.link.RegionLinks;
import dev.partita.global.replication.Replication;
import dev.partita.global.replication.ReplicationHost;
import dev.partita.monitoring.requests.TableRequestPoints;
import dev.partita.peer.PeerNetwork;
import dev.partita.server.region.NodeLinks;
import dev.partita.server.setting.ClusterSettings;
import dev.partita.storage.DataDirectoryException;
import java.io.IOException;

/** Connects a region to the others. Not loaded if there are none. */
record GlobalWiring(RegionLinks links, Replication replication, GlobalTableControl control) {

  static GlobalWiring start(
      Parts parts,
      Region region,
      NodeLinks nodeLinks,
      TableOwners owners,
      TableRequestPoints points)
      throws IOException, MetadataUnavailableException {
    NodeBasics basics = region.basics();
    ClusterLink cluster = region.link();
    PeerNetwork network = cluster == null ? null : cluster.network();
    TestControls controls = basics.controls();
    LinkFaults faults = nodeLinks.faults();
    if (controls != null && faults != null) {
      controls.useLinks(faults);
    }
    RegionLinks links =
        nodeLinks.open(region.name(), region.directory(), region.catalog(), network);
    Replication replication =
        parts.open(
            Replication.start(
                new ReplicationHost(
                    region.catalog(),
                    region.groups().groups(),
                    region.controlPlane(),
                    links,
                    network,
                    basics.clock(),
                    basics.random(),
                    points::replicated,
                    basics.configuration().get(ClusterSettings.REPLICATION_AHEAD_MAX)),
                owners));
    ControlHost host =
        new ControlHost(
            region.catalog(),
            region.groups().groups(),
            region.controlPlane(),
            region.engine().replicas(),
            links,
            network,
            basics.capacities(),
            basics.identity(),
            basics.clock(),
            basics.random());
    try {
      return new GlobalWiring(
          links, replication, parts.open(GlobalTableControl.start(host, replication)));
    } catch (IllegalArgumentException renamed) {
      throw new DataDirectoryException(String.valueOf(renamed.getMessage()), renamed);
    }
  }
}
