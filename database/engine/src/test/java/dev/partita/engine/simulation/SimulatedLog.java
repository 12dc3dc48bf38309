package dev.partita.engine.simulation;

import dev.partita.base.Invariant;
import dev.partita.base.NodeId;
import dev.partita.replication.AppendCallback;
import dev.partita.replication.AppendOutcome;
import dev.partita.replication.LeadershipListener;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.replication.ReplicationLog;
import java.util.ArrayDeque;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The log of one replica of a group in one life of a node, with the faults that a replicated log
 * may show. Whether it leads is decided by {@link Replicas}; a log that is alone leads for ever.
 */
class SimulatedLog implements ReplicationLog {
  private static final int ENTRY_BYTES_MAX = 1 << 20;
  private static final int LATE_MICROS_MAX = 100_000;
  private static final int DUPLICATE_MICROS_MAX = 20_000;
  private static final int NOTICE_MICROS_MAX = 60_000;

  /** What has not happened to a disk with this much free space. */
  private static final long FREE_BYTES_MIN = 1 << 20;

  private final String name;
  private final SimulatedDisk disk;
  private final Timeline timeline;
  private final Life life;
  private final Dice dice;
  private final Trace trace;
  private final FaultCounts counts;
  private LogFaults faults;
  private @Nullable LeadershipListener listener;

  /** Called when the log finds that its replica leads no more. */
  private Runnable leaderLost = () -> {};

  private Supplier<@Nullable NodeId> hint = () -> null;

  /** Entries that may still be applied, and those whose callbacks have not run; oldest first. */
  private final ArrayDeque<Entry> inFlight = new ArrayDeque<>();

  private final ArrayDeque<Entry> unreported = new ArrayDeque<>();
  private @Nullable Entry latest;

  /** An entry of which nobody knows whether it is applied, and which still may be. */
  private @Nullable Entry late;

  private boolean leads = true;
  private long term;
  private boolean unsettled;
  private boolean closed;
  private boolean immediate;
  private long freeBytes = Long.MAX_VALUE;

  /**
   * What a log needs of the simulation.
   *
   * @param name tells it from others in the trace
   */
  record Surroundings(
      String name, Timeline timeline, Life life, Dice dice, Trace trace, FaultCounts counts) {}

  /** An entry on its way, which becomes part of the disk or does not. */
  private static final class Entry {
    final LogEntry entry;
    boolean isDecided;
    boolean isApplied;
    @Nullable Entry previous;
    @Nullable AppendCallback callback;
    @Nullable AppendOutcome reported;

    Entry(LogEntry entry) {
      this.entry = entry;
    }
  }

  /** A log of {@code disk} until the life ends. */
  SimulatedLog(SimulatedDisk disk, Surroundings surroundings, LogFaults faults) {
    this.disk = disk;
    this.name = surroundings.name;
    this.timeline = surroundings.timeline;
    this.life = surroundings.life;
    this.dice = surroundings.dice;
    this.trace = surroundings.trace;
    this.counts = surroundings.counts;
    this.faults = faults;
  }

  /** From now on it behaves so. */
  void setFaults(LogFaults next) {
    faults = next;
  }

  /**
   * Whether entries are applied before {@link #append} returns, without faults: while a node
   * starts, which waits for its secret to be stored.
   */
  void setImmediate(boolean immediate) {
    this.immediate = immediate;
  }

  void setFreeBytes(long freeBytes) {
    this.freeBytes = freeBytes;
  }

  boolean isIdle() {
    return inFlight.isEmpty();
  }

  /** The node loses its memory: what is under way becomes durable, or not. */
  void crash() {
    decide("the crash");
    closed = true;
  }

  /**
   * It is one of several replicas and leads when it {@linkplain #win wins}.
   *
   * @param leadingNode the node that leads, if one does
   */
  void joins(Runnable whenLeaderLost, Supplier<@Nullable NodeId> leadingNode) {
    leaderLost = whenLeaderLost;
    hint = leadingNode;
    leads = false;
  }

  /**
   * Another replica may lead from now on; this one hears of it later, if it does not win before.
   * What is in flight may still be applied until then.
   */
  void lose() {
    leads = false;
    long lost = term;
    timeline.add(
        life,
        name + " hears that it leads no more",
        1_000L * dice.below(NOTICE_MICROS_MAX),
        () -> {
          if (!leads && term == lost) {
            tellThatItFollows();
          }
        });
  }

  /** What is under way is applied now or never will be, as a new term begins. */
  void decide(String occasion) {
    for (Entry entry : Stream.concat(Stream.ofNullable(late), inFlight.stream()).toList()) {
      if (!entry.isDecided) {
        entry.isDecided = true;
        entry.isApplied = dice.percent(50) && disk.apply(entry.entry);
        note(entry.entry, (entry.isApplied ? "is found after " : "is gone after ") + occasion);
      }
    }
    inFlight.clear();
    late = null;
  }

  /** This replica leads. */
  void win(long nextTerm) {
    leads = true;
    unsettled = false;
    term = nextTerm;
    tellThatItLeads(nextTerm);
  }

  void tellThatItLeads(long nextTerm) {
    if (listener != null) {
      listener.leads(nextTerm);
    }
  }

  void tellThatItFollows() {
    if (listener != null) {
      NodeId leader = hint.get();
      listener.follows(leader == null ? null : leader.text());
    }
  }

  @Override
  public void start(LeadershipListener reported) {
    listener = reported;
    if (leads) {
      win(disk.position().groupEpoch() + 1);
    }
  }

  @Override
  public boolean holdsLease() {
    return leads;
  }

  @Override
  public LogPosition position() {
    return disk.position();
  }

  /** That of the last leadership of this replica. */
  final long term() {
    return term;
  }

  @Override
  public int entryBytesMax() {
    return ENTRY_BYTES_MAX;
  }

  @Override
  public void append(LogEntry entry, AppendCallback callback) {
    send(null, entry, callback);
  }

  @Override
  public void appendAfter(LogPosition previous, LogEntry entry, AppendCallback callback) {
    if (latest != null && latest.entry.position().equals(previous)) {
      counts.overlapped++;
      send(latest, entry, callback);
    } else {
      callback.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
    }
  }

  /** Three of four leaders keep several entries in flight. */
  @Override
  public long networkNanos() {
    return (term + faults.delayMicrosMax()) % 4 == 0 ? 0 : 1_000L * faults.delayMicrosMax();
  }

  private void send(@Nullable Entry previous, LogEntry entry, AppendCallback callback) {
    if (!leads || (listener != null && entry.groupEpoch() < term)) {
      callback.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
      return;
    }
    Invariant.check(previous != null || inFlight.isEmpty(), "an entry is in flight");
    checkFollows(entry, previous == null ? disk.position() : previous.entry.position());
    AppendOutcome.@Nullable Reason refusal = refusal();
    if (refusal != null) {
      callback.appended(new AppendOutcome.NotAppended(refusal));
    } else if (immediate) {
      disk.apply(entry);
      callback.appended(new AppendOutcome.Applied(entry.position()));
    } else {
      Entry sent = new Entry(entry);
      sent.previous = previous;
      sent.callback = callback;
      latest = sent;
      inFlight.add(sent);
      unreported.add(sent);
      long delayNanos = 1_000L * (1 + dice.below(faults.delayMicrosMax()));
      timeline.add(life, name + " completes an entry", delayNanos, this::reportOldest);
    }
  }

  private void reportOldest() {
    Entry sent = unreported.remove();
    if (!leads && !sent.isDecided) {
      decide("its leader fell");
    }
    inFlight.remove(sent);
    if (sent.previous == null || sent.previous.reported instanceof AppendOutcome.Applied) {
      sent.reported =
          sent.isDecided ? finishOfFallen(sent.entry, sent.isApplied) : finish(sent.entry);
    } else {
      counts.failedWithPrevious++;
      note(sent.entry, "fails with the one before");
      sent.reported = sent.previous.reported;
    }
    sent.previous = null;
    sent.callback.appended(sent.reported);
  }

  private static void checkFollows(LogEntry entry, LogPosition last) {
    Invariant.check(
        entry.batchNumber() == last.batchNumber() + 1, "entry does not follow the last batch");
    Invariant.check(entry.groupEpoch() >= last.groupEpoch(), "epoch goes back");
    Invariant.check(entry.hybridTime() > last.hybridTime(), "time goes back");
    Invariant.check(entry.writeSet().byteSize() <= ENTRY_BYTES_MAX, "entry is too large");
  }

  private AppendOutcome.@Nullable Reason refusal() {
    if (closed || (unsettled && !takesMoreAfterUnknown())) {
      return AppendOutcome.Reason.CLOSED;
    }
    return freeBytes < FREE_BYTES_MIN ? AppendOutcome.Reason.DISK_FULL : null;
  }

  /** Whether it breaks its promise and goes on after an entry whose outcome is unknown. */
  boolean takesMoreAfterUnknown() {
    return false;
  }

  /** What is said of an entry that was in flight when its leader fell. */
  AppendOutcome finishOfFallen(LogEntry entry, boolean isApplied) {
    counts.fallenInFlight++;
    if (dice.percent(50)) {
      return new AppendOutcome.Unknown();
    }
    return isApplied
        ? new AppendOutcome.Applied(entry.position())
        : new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER);
  }

  /** What becomes of an entry. */
  AppendOutcome finish(LogEntry entry) {
    if (dice.perMillion(faults.refused())) {
      counts.refused++;
      note(entry, "is refused");
      return new AppendOutcome.NotAppended(AppendOutcome.Reason.DISK_FULL);
    }
    if (dice.perMillion(faults.leaderLost())) {
      note(entry, "is refused by a replica that leads no more");
      leads = false;
      leaderLost.run();
      return new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER);
    }
    if (dice.perMillion(faults.unknownLost())) {
      note(entry, "is lost without a word");
      return unknown();
    }
    if (dice.perMillion(faults.unknownLate())) {
      note(entry, "is late");
      Entry sent = new Entry(entry);
      late = sent;
      timeline.add(
          life,
          name + " late entry " + entry.batchNumber(),
          1_000L * (1 + dice.below(LATE_MICROS_MAX)),
          () -> {
            if (!sent.isDecided) {
              late = null;
              disk.apply(entry);
            }
          });
      return unknown();
    }
    Invariant.check(disk.apply(entry), "an entry was not applied");
    if (dice.perMillion(faults.unknownApplied())) {
      note(entry, "is applied without a word");
      return unknown();
    }
    if (dice.perMillion(faults.duplicated())) {
      counts.duplicated++;
      timeline.add(
          life,
          name + " entry " + entry.batchNumber() + " again",
          1_000L * (1 + dice.below(DUPLICATE_MICROS_MAX)),
          () -> disk.apply(entry));
    }
    return new AppendOutcome.Applied(entry.position());
  }

  private AppendOutcome unknown() {
    counts.unknown++;
    unsettled = true;
    if (takesMoreAfterUnknown()) {
      timeline.add(life, name + " falls", 1_000L * dice.below(NOTICE_MICROS_MAX), leaderLost);
    } else {
      leaderLost.run();
    }
    return new AppendOutcome.Unknown();
  }

  private void note(LogEntry entry, String what) {
    trace.add(timeline.monotonicNanos(), name + " entry " + entry.batchNumber() + " " + what);
  }

  @Override
  public void close() {
    closed = true;
  }
}
