package dev.partita.backup.sharing;

import dev.partita.backup.sharing.StoreProbes.Answer;
import dev.partita.backup.store.MissingFolderException;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.membership.Placement;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.owner.TableOwners;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node may use its store. A setting changes only with a restart, so a probe
 * stays valid while its witnesses are the same processes, which costs no request to the store.
 * Thread-safe; it blocks.
 */
public final class StoreCheck {
  private static final Logger LOGGER = LoggerFactory.getLogger(StoreCheck.class);

  /** Shorter than the restart of a witness. It also limits the rate of probes. */
  private static final long VERDICT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Bounds how long a mount that is replaced under a running node goes unnoticed. */
  private static final long PROBE_NANOS = TimeUnit.HOURS.toNanos(1);

  /** How long reads need no new probe of a store that refused one, perhaps after a timeout. */
  private static final long UNWRITABLE_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * The result of a probe.
   *
   * @param refusal null if a majority shares the store
   * @param isUnwritable whether the store refused the probe, so that no node was asked
   */
  private record Verdict(
      Map<NodeId, Answer> witnesses,
      @Nullable IOException refusal,
      boolean isUnwritable,
      long probedNanos,
      long renewedNanos) {}

  private final StoreProbes probes;
  private final ObjectStore archive;
  private final TableCatalog catalog;
  private final Clock clock;
  private final ReentrantLock deciding = new ReentrantLock();
  private volatile @Nullable Verdict last;
  private volatile @Nullable String problem;

  /**
   * The check of one node.
   *
   * @param archive its bucket of backups, unchecked and unencrypted
   */
  public StoreCheck(StoreProbes probes, ObjectStore archive, TableCatalog catalog, Clock clock) {
    this.probes = probes;
    this.archive = archive;
    this.catalog = catalog;
    this.clock = clock;
  }

  /** The bucket in which this node looks for the probes of others. */
  public ObjectStore archive() {
    return archive;
  }

  /** Throws unless a majority shares the store. */
  void require() throws IOException {
    throwRefusal(verdict(PROBE_NANOS));
  }

  /** The same by a new probe. */
  void requireAnew() throws IOException {
    throwRefusal(verdict(VERDICT_NANOS));
  }

  /**
   * The same, but passes if the probe cannot be written. Restores and exports must work with a
   * read-only archive, deletions with a full one, and imports without any.
   */
  void requireIfWritable() throws IOException {
    Verdict known = last;
    if (known != null
        && known.isUnwritable
        && clock.monotonicNanos() - known.probedNanos < UNWRITABLE_NANOS) {
      return;
    }
    Verdict verdict = verdict(PROBE_NANOS);
    if (!verdict.isUnwritable) {
      throwRefusal(verdict);
    }
  }

  private static void throwRefusal(Verdict verdict) throws IOException {
    if (verdict.refusal != null) {
      throw verdict.refusal;
    }
  }

  /** Makes the next use of the store start with a probe. */
  void forget() {
    last = null;
  }

  /**
   * Updates {@link #problem}. An outage of the store or of other nodes is none.
   *
   * @param isNeeded whether the database is writing archives
   */
  public void review(boolean isNeeded) throws IOException {
    Verdict known = last;
    boolean wasStray = known != null && known.refusal instanceof StrayStoreException;
    IOException refusal = isNeeded || wasStray ? verdict(PROBE_NANOS).refusal : null;
    String found = null;
    if (refusal instanceof StrayStoreException) {
      found = refusal.getMessage();
    } else if (refusal instanceof MissingFolderException
        || refusal instanceof ObjectStoreException) {
      found = "node " + probes.self + " cannot write archives: " + refusal.getMessage();
    }
    if (found != null && problem == null) {
      LOGGER.error("Backups and jobs on this node wait: {}", found);
    }
    problem = found;
  }

  /** What an operator must correct, as of the last review; null if nothing. Does not block. */
  public @Nullable String problem() {
    return problem;
  }

  private Verdict verdict(long probeNanosMax) throws IOException {
    Verdict known = last;
    if (known != null && isCurrent(known, probeNanosMax)) {
      return known;
    }
    try {
      deciding.lockInterruptibly();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    try {
      known = last;
      if (known == null || !isCurrent(known, probeNanosMax)) {
        known = decide(known, probeNanosMax);
        last = known;
      }
      return known;
    } finally {
      deciding.unlock();
    }
  }

  private boolean isCurrent(Verdict verdict, long probeNanosMax) {
    long now = clock.monotonicNanos();
    return now - verdict.renewedNanos < VERDICT_NANOS && now - verdict.probedNanos < probeNanosMax;
  }

  private Verdict decide(@Nullable Verdict known, long probeNanosMax) throws IOException {
    Placement placement = catalog.membership().placements().get(TableOwners.METADATA_GROUP);
    if (placement == null) {
      throw new IOException("node " + probes.self + " does not know the other nodes yet");
    }
    List<NodeId> voters = placement.nodes();
    List<NodeId> others = voters.stream().filter(node -> !node.equals(probes.self)).toList();
    int needed = voters.size() / 2 + (voters.contains(probes.self) ? 0 : 1);
    if (needed == 0) {
      return probed(Map.of(), null, /* isUnwritable= */ false);
    }
    if (known != null
        && known.witnesses.size() >= needed
        && others.containsAll(known.witnesses.keySet())
        && clock.monotonicNanos() - known.probedNanos < probeNanosMax
        && areUnchanged(known.witnesses)) {
      return new Verdict(
          known.witnesses,
          null,
          /* isUnwritable= */ false,
          known.probedNanos,
          clock.monotonicNanos());
    }
    return probe(others, needed);
  }

  private boolean areUnchanged(Map<NodeId, Answer> witnesses) throws IOException {
    return Poll.take(probes, witnesses.keySet(), StoreProbes.NO_PROBE, witnesses.size())
        .answers()
        .equals(witnesses);
  }

  private Verdict probe(List<NodeId> others, int needed) throws IOException {
    long probe = StoreProbes.randomId();
    String key = StoreProbes.key(probe);
    try {
      // S3 rejects a range of an empty object.
      archive.put(key, new byte[1], 1);
    } catch (IOException unwritable) {
      Blocking.checkInterrupt();
      return probed(Map.of(), unwritable, /* isUnwritable= */ true);
    }
    Poll poll;
    try {
      poll = Poll.take(probes, others, probe, needed);
    } finally {
      delete(key);
    }
    return probed(poll.witnesses(), poll.refusal(probes.self), /* isUnwritable= */ false);
  }

  private Verdict probed(
      Map<NodeId, Answer> witnesses, @Nullable IOException refusal, boolean isUnwritable) {
    long now = clock.monotonicNanos();
    return new Verdict(witnesses, refusal, isUnwritable, now, now);
  }

  /** Also when an election has interrupted the caller. A probe that remains does no harm. */
  private void delete(String key) {
    boolean isInterrupted = Thread.interrupted();
    try {
      archive.delete(key);
    } catch (IOException failed) {
      LOGGER.warn("Failed to delete {} from the archive: {}", key, failed.toString());
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
