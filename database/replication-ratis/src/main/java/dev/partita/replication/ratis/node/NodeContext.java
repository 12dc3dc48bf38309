package dev.partita.replication.ratis.node;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.base.Scheduler;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.ratis.config.LogBudget;
import dev.partita.replication.ratis.config.Member;
import dev.partita.replication.ratis.config.NodeSettings;
import dev.partita.replication.ratis.config.Peers;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.WritableStore;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * What the logs of a node share.
 *
 * @param currentBudget that of the settings, until it is changed
 * @param currentFormat that which the cluster writes
 * @param directory where the stores lie
 * @param storeOpener opens the store in a directory
 * @param properties Ratis's options, for what asks other nodes
 * @param parameters the certificates
 * @param copySlots how many stores are copied at once
 * @param comparisonQueue of the scheduled comparisons that this node coordinates
 * @param rounds limits the concurrent rounds of the groups that this node leads
 * @param scheduler runs steps that never wait for long
 * @param background runs what waits for the disk briefly
 * @param flushing runs what waits for the flush of a store, which can take minutes in a stall
 * @param comparing runs the paced scans of comparisons
 */
public record NodeContext(
    NodeSettings settings,
    AtomicReference<LogBudget> currentBudget,
    AtomicReference<IntSupplier> currentFormat,
    LogRetention retention,
    Downloads downloads,
    Peers peers,
    DataDirectory directory,
    Function<Path, ? extends WritableStore> storeOpener,
    RaftProperties properties,
    Parameters parameters,
    Semaphore copySlots,
    ComparisonQueue comparisonQueue,
    VerificationRate verificationRate,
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

  /** The interval of the node's periodic work. */
  public static final long TICK_MILLIS = 100;

  public Member self() {
    return settings.self();
  }

  public LogBudget budget() {
    return currentBudget.getAcquire();
  }

  public int format() {
    return currentFormat.getAcquire().getAsInt();
  }

  /** What Raft calls a group. */
  public RaftGroupId raftId(int groupId) {
    return RaftGroupId.valueOf(new UUID(settings.clusterId(), groupId));
  }

  public Path logDirectory(int groupId) {
    return settings.logDirectory().resolve(raftId(groupId).getUuid().toString());
  }

  /** A group's entry in a subdirectory of the data directory. */
  public Path path(String subdirectory, int groupId) {
    return directory.path().resolve(subdirectory).resolve(Integer.toString(groupId));
  }
}
