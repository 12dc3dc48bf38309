package dev.partita.replication.ratis;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.base.Scheduler;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.WritableStore;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * What the logs of a node share.
 *
 * @param currentBudget that of the settings, until it is changed
 * @param directory where the stores lie
 * @param storeOpener opens the store in a directory
 * @param properties Ratis's options, for what asks other nodes
 * @param parameters the certificates
 * @param copySlots how many stores are copied at once
 * @param comparisonTurns of the scheduled comparisons that this node coordinates
 * @param rounds limits the concurrent rounds of the groups that this node leads
 * @param scheduler runs steps that never wait for long
 * @param background runs what waits for the disk briefly
 * @param flushing runs what waits for the flush of a store, which can take minutes in a stall
 * @param comparing runs the paced scans of comparisons
 */
record NodeParts(
    NodeSettings settings,
    AtomicReference<LogBudget> currentBudget,
    LogRetention retention,
    Downloads downloads,
    Peers peers,
    DataDirectory directory,
    Function<Path, ? extends WritableStore> storeOpener,
    RaftProperties properties,
    Parameters parameters,
    Semaphore copySlots,
    ComparisonTurns comparisonTurns,
    CheckPace checkPace,
    RoundLimit rounds,
    DiskSpace diskSpace,
    FullDisks fullDisks,
    Clock clock,
    RandomSource random,
    Scheduler scheduler,
    Scheduler background,
    Scheduler flushing,
    Scheduler comparing,
    FatalErrorHandler fatalErrorHandler) {

  Member self() {
    return settings.self();
  }

  LogBudget budget() {
    return currentBudget.getAcquire();
  }

  /** What Raft calls a group. */
  RaftGroupId raftId(int groupId) {
    return RaftGroupId.valueOf(new UUID(settings.clusterId(), groupId));
  }

  Path logDirectory(int groupId) {
    return settings.logDirectory().resolve(raftId(groupId).getUuid().toString());
  }

  /** A group's entry in a subdirectory of the data directory. */
  Path path(String subdirectory, int groupId) {
    return directory.path().resolve(subdirectory).resolve(Integer.toString(groupId));
  }
}
