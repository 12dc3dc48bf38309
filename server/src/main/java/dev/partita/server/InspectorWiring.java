package dev.partita.server;

import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.inspect.Advisor;
import dev.partita.inspect.Inspection;
import dev.partita.inspect.capture.Inspector;
import dev.partita.inspect.capture.InspectorPool;
import dev.partita.inspect.trial.StoredTables;
import dev.partita.protocol.RequestObserver;
import dev.partita.server.cluster.ClusterConfiguration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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
    Advisor advisor =
        parts.open(
            Advisor.start(
                inspector,
                pool,
                name -> items(region, name),
                bytesMax -> TrialDatabase.open(region.directory(), basics.clock(), bytesMax),
                basics.clock()));
    ClusterConfiguration cluster = basics.configuration().cluster();
    ClusterLink link = region.link();
    return new InspectorWiring(
        inspector,
        new Inspection(
            inspector,
            advisor,
            region.catalog(),
            cluster == null ? "server" : cluster.node().text(),
            link == null ? null : link.network()));
  }

  private static StoredTables.@Nullable Items items(Region region, String name) {
    TableDescriptor table = region.catalog().find(name);
    return table == null || !table.servesItems()
        ? null
        : new TableFeed(region.catalog(), region.groups().groups(), region.controlPlane(), table)
            ::scan;
  }

  RequestObserver observer() {
    return inspector;
  }
}
