package dev.partita.server;

import dev.partita.backup.BackupHost;
import dev.partita.backup.features.Features;
import dev.partita.backup.job.EngineAccess;
import dev.partita.engine.Engine;
import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.Operation;
import dev.partita.storage.DataDirectory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Connects the backup features to the engine of a node. */
final class BackupWiring {
  private BackupWiring() {}

  static BackupHost start(
      NodeBasics basics,
      DataDirectory directory,
      DataGroups groups,
      ControlPlane controlPlane,
      SideFlows flows,
      Engine engine) {
    EngineAccess access =
        new EngineAccess(
            groups.catalog(),
            groups.groups(),
            controlPlane,
            flows.router(),
            engine.descriptions(),
            new SystemTable(engine, groups.catalog(), controlPlane, /* consistent= */ true),
            basics.capacities(),
            basics.identity(),
            basics.clock(),
            basics.serviceClock());
    BackupHost host =
        new BackupHost(
            access,
            () -> ObjectStoreWiring.open(basics.configuration(), directory),
            basics.scheduler(),
            new Features());
    host.start();
    return host;
  }

  /** Adds the backup operations, which replace those of the same name. */
  static List<Operation<?>> operations(Stream<Operation<?>> others, BackupHost host) {
    Map<String, Operation<?>> byName = new LinkedHashMap<>();
    Stream.concat(others, Features.operations(host).stream())
        .forEach(operation -> byName.put(operation.name(), operation));
    return List.copyOf(byName.values());
  }
}
