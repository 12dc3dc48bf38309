package dev.partita.engine.group;

import dev.partita.replication.AppendCallback;
import dev.partita.replication.AppendOutcome;
import dev.partita.replication.LeadershipListener;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.replication.ReplicationLog;
import dev.partita.replication.RoundTurn;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A log that applies to a {@link MemoryStore} when the test says so. */
public final class MemoryLog implements ReplicationLog {
  private MemoryStore store;
  private final List<MemoryLog> followers = new ArrayList<>();
  private LogPosition position = LogPosition.START;
  private final ArrayDeque<Map.Entry<LogEntry, AppendCallback>> inFlight = new ArrayDeque<>();
  private long networkNanos;
  private boolean held;
  private @Nullable LeadershipListener listener;
  private long term = 1;
  private boolean leased = true;
  private boolean settled;
  private boolean shortOfSpace;
  private volatile BooleanSupplier refuses = () -> false;
  private Runnable applied = () -> {};
  private long millisBehind;
  private long gatheringNanos;
  Runnable awaitedTurn = () -> {};
  boolean hasTurn;
  private int entries;
  private final AtomicReference<@Nullable Runnable> beforeLeaseCheck = new AtomicReference<>();
  private int lastEntryBytes;

  /** What readers wait for; null for nothing. */
  public @Nullable CompletableFuture<Boolean> renewal;

  /** A log over {@code store}. */
  public MemoryLog(MemoryStore store) {
    this.store = store;
  }

  /** The log of another replica that has all entries of this one and does not lead yet. */
  public MemoryLog follower() {
    MemoryLog follower = new MemoryLog(store.snapshot());
    follower.position = position;
    follower.leased = false;
    followers.add(follower);
    return follower;
  }

  /** What the entries are applied to. */
  public MemoryStore store() {
    return store;
  }

  /** From now on this log's entries do not come to its followers. */
  public void cutOff() {
    followers.clear();
  }

  /** This replica goes on with a copy of another one's store. */
  public void copy(MemoryLog other) {
    store = other.store.snapshot();
    position = other.position;
    Objects.requireNonNull(listener).replaced(store);
  }

  private void apply(LogEntry entry) {
    store.apply(entry.writeSet());
    position = entry.position();
    for (MemoryLog follower : followers) {
      follower.apply(entry);
      Objects.requireNonNull(follower.listener).applied(entry.writeSet());
    }
  }

  /** Whether entries are turned away from now on. */
  public void refuse(boolean always) {
    refuseWhen(() -> always);
  }

  /** From now on asked of every entry whether it is turned away. */
  public void refuseWhen(BooleanSupplier asked) {
    refuses = asked;
  }

  /** How many entries wait for {@link #release}. */
  public int inFlight() {
    return inFlight.size();
  }

  /** How many entries were appended. */
  public int entries() {
    return entries;
  }

  /** The encoded size of the last entry. */
  public int lastEntryBytes() {
    return lastEntryBytes;
  }

  /** From now on runs when an entry is applied and its writer does not know it yet. */
  public void whenApplied(Runnable step) {
    applied = step;
  }

  /** The entry whose outcome was unknown was certainly not applied. */
  public void settle() {
    settled = true;
  }

  /** Whether only urgent entries are taken from now on. */
  public void setShortOfSpace(boolean isShort) {
    shortOfSpace = isShort;
  }

  /** From now on entries wait for {@link #release}. */
  public void hold() {
    held = true;
  }

  /** From now on entries do not wait. */
  public void flow() {
    held = false;
  }

  /** Ends the oldest entry in flight with {@code outcome}; null applies it. */
  public void release(@Nullable AppendOutcome outcome) {
    LogEntry entry = inFlight.element().getKey();
    AppendCallback told = inFlight.remove().getValue();
    if (outcome == null) {
      apply(entry);
      applied.run();
      told.appended(new AppendOutcome.Applied(position));
    } else {
      told.appended(outcome);
    }
  }

  /**
   * Ends the entry in flight without anybody knowing what became of it.
   *
   * @param isApplied what did, as the store shows
   */
  public void lose(boolean isApplied) {
    LogEntry entry = inFlight.element().getKey();
    if (isApplied) {
      apply(entry);
    }
    release(new AppendOutcome.Unknown());
  }

  /** Another replica has won an election; this one has yet to hear of it. */
  public void loseLease() {
    leased = false;
  }

  /** Runs {@code step} once, as if the next thread that checks the lease had been paused. */
  public void beforeNextLeaseCheck(Runnable step) {
    beforeLeaseCheck.set(step);
  }

  /** This replica has not heard of the leader for so long. */
  public void fallBehind(long millis) {
    millisBehind = millis;
  }

  /** From now on writers with many clients should wait for so long between entries. */
  public void gather(Duration time) {
    gatheringNanos = time.toNanos();
  }

  @Override
  public RoundTurn roundTurn() {
    return new RoundTurn() {
      @Override
      public void await() {
        awaitedTurn.run();
        hasTurn = true;
      }

      @Override
      public void end() {
        hasTurn = false;
      }
    };
  }

  @Override
  public long gatheringNanos() {
    return gatheringNanos;
  }

  @Override
  public long millisBehind() {
    return millisBehind;
  }

  /** This replica hears that it leads no more. */
  public void follow(@Nullable String hint) {
    leased = false;
    Objects.requireNonNull(listener).follows(hint);
  }

  /** A defect: the position no longer tells how far the group's time had advanced. */
  public void forgetTime() {
    position =
        new LogPosition(position.groupEpoch(), position.batchNumber(), position.batchId(), 0);
  }

  /** This replica leads again. */
  public void lead() {
    leased = true;
    term = Math.max(term, position.groupEpoch()) + 1;
    Objects.requireNonNull(listener).leads(term);
  }

  @Override
  public void start(LeadershipListener reported) {
    listener = reported;
    if (leased) {
      reported.leads(term);
    }
  }

  @Override
  public boolean holdsLease() {
    Runnable step = beforeLeaseCheck.getAndSet(null);
    if (step != null) {
      step.run();
    }
    return leased;
  }

  @Override
  public void resume() {
    if (settled) {
      lead();
    }
  }

  @Override
  public LogPosition position() {
    return position;
  }

  @Override
  public void append(LogEntry entry, AppendCallback toTell) {
    if (!inFlight.isEmpty()) {
      throw new IllegalStateException("an entry is in flight");
    }
    appendAfter(position, entry, toTell);
  }

  /** From now on writers should keep several entries in flight. */
  public void setRoundTrip(Duration time) {
    networkNanos = time.toNanos();
  }

  @Override
  public long networkNanos() {
    return networkNanos;
  }

  @Override
  public void appendAfter(LogPosition previous, LogEntry entry, AppendCallback toTell) {
    LogPosition last = inFlight.isEmpty() ? position : inFlight.getLast().getKey().position();
    if (!previous.equals(last) || entry.batchNumber() != last.batchNumber() + 1) {
      throw new IllegalStateException("not the next entry");
    }
    if (!leased || entry.groupEpoch() < term) {
      toTell.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
      return;
    }
    if (refuses.getAsBoolean() || (shortOfSpace && !entry.isUrgent())) {
      toTell.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.DISK_FULL));
      return;
    }
    entries++;
    lastEntryBytes = entry.writeSet().byteSize();
    inFlight.add(Map.entry(entry, toTell));
    if (!held) {
      release(null);
    }
  }

  @Override
  public boolean isShortOfSpace() {
    return shortOfSpace;
  }

  @Override
  public int entryBytesMax() {
    return 1 << 20;
  }

  @Override
  public void close() {}

  @Override
  public @Nullable CompletableFuture<Boolean> leaseRenewal() {
    return renewal;
  }
}
