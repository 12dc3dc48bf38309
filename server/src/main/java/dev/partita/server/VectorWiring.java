package dev.partita.server;

import dev.partita.engine.fairness.BackfillPace;
import dev.partita.server.setting.Settings;
import dev.partita.storage.DiskSpace;
import dev.partita.vector.VectorService;
import dev.partita.vector.graph.GraphSettings;
import dev.partita.vector.lucene.RecallPolicy;

/** Connects vector search to a region. */
final class VectorWiring {
  private VectorWiring() {}

  static VectorService start(Region region) {
    NodeBasics basics = region.basics();
    NodeConfiguration configuration = basics.configuration();
    GraphSettings graphs =
        basics.account() == null
            ? new GraphSettings(
                region.directory().path().resolve("vectors"),
                configuration.get(Settings.VECTOR_GRAPH_MIN),
                configuration.memory().heapBytes() / basics.regionCount(),
                () -> spareBytes(region.groups().diskSpace()),
                RecallPolicy.of(
                    configuration.get(Settings.VECTOR_CANDIDATES).intValue(),
                    configuration.get(Settings.VECTOR_RECALL)))
            : null;
    // Graphs use only this node's processors, so other nodes' requests do not count.
    BackfillPace pace =
        new BackfillPace(
            region.reads()::shortRequestsPerSecond, Runtime.getRuntime().availableProcessors());
    return new VectorService(
        new VectorService.Host(
            region.catalog(),
            region.groups().groups(),
            region.flows().router(),
            region.engine().reads(),
            basics.capacities(),
            basics.clock(),
            pace::isBusy),
        graphs);
  }

  private static long spareBytes(DiskSpace disk) {
    return disk.freeBytes().orElse(Long.MAX_VALUE) - 2 * disk.watermarkBytes();
  }
}
