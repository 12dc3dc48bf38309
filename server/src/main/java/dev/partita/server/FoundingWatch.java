package dev.partita.server;

import dev.partita.base.Scheduler;
import dev.partita.cluster.ClusterSeat;
import dev.partita.cluster.IdentityFiles;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.StorageException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records that a node has founded its cluster, once each of its first groups has had a leader. Only
 * then do their logs name their members; until then, each start must supply the founders again.
 */
record FoundingWatch(
    ClusterSeat seat,
    List<Integer> groups,
    ReplicatedStores stores,
    DataDirectory directory,
    Scheduler scheduler) {
  private static final Logger LOGGER = LoggerFactory.getLogger(FoundingWatch.class);
  private static final long POLL_MILLIS = 20;
  private static final long RETRY_MILLIS = 10_000;

  void start() {
    if (groups.stream().anyMatch(this::isWaiting)) {
      scheduler.schedule(this::start, POLL_MILLIS);
      return;
    }
    try {
      seat.founded().write(directory);
      IdentityFiles.copy(directory);
    } catch (StorageException e) {
      LOGGER.warn("Failed to record that the cluster is founded; retrying: {}", e.getMessage());
      scheduler.schedule(this::start, RETRY_MILLIS);
    }
  }

  /** A replica may have moved to another node meanwhile. */
  private boolean isWaiting(int group) {
    return stores.logs().containsKey(group) && !stores.isEstablished(group);
  }
}
