package dev.partita.replication.ratis;

import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** Bounds how old a replica's data may be, measured against the leader's commit index. */
final class Freshness {
  static final long UNKNOWN_MILLIS = 86_400_000;

  private final long electionNanos;

  /** Everything that was committed at this time is applied. In the future for a live leader. */
  private volatile long freshAtNanos;

  /** The oldest report that is not applied yet, and the latest report. */
  private @Nullable Report pending;

  private @Nullable Report latest;
  private long trustedFromNanos;

  private record Report(long term, long commitIndex, long receivedAtNanos) {}

  Freshness(int electionMillis, long nowNanos) {
    electionNanos = electionMillis * 1_000_000L;
    freshAtNanos = nowNanos - UNKNOWN_MILLIS * 1_000_000;
    trustedFromNanos = nowNanos;
  }

  long millisBehind(long nowNanos) {
    return Math.max(0, (nowNanos - freshAtNanos + 999_999) / 1_000_000);
  }

  /** A message of the leader of {@code term} has arrived. */
  synchronized void reported(long term, long commitIndex, long nowNanos) {
    Report before = latest;
    if (before != null && nowNanos - before.receivedAtNanos > electionNanos) {
      // After a pause or a partition, the first messages are old ones from socket buffers.
      trustedFromNanos = nowNanos + electionNanos / 2;
    }
    // Heartbeats and entries use separate connections and can overtake each other.
    latest =
        new Report(
            term,
            before == null || before.term != term
                ? commitIndex
                : Math.max(commitIndex, before.commitIndex),
            nowNanos);
    if (pending == null) {
      pending = latest;
    }
  }

  /** The replica has applied the log through {@code applied}. */
  synchronized void applied(TermIndex applied) {
    if (confirm(latest, applied)) {
      pending = null;
    } else if (confirm(pending, applied)) {
      pending = latest;
    }
  }

  private boolean confirm(@Nullable Report report, TermIndex applied) {
    // A leader's commit index is current only once an entry of its own term is committed.
    if (report == null
        || applied.getIndex() < report.commitIndex
        || applied.getTerm() < report.term) {
      return false;
    }
    if (report.receivedAtNanos - trustedFromNanos >= 0
        && report.receivedAtNanos - freshAtNanos > 0) {
      freshAtNanos = report.receivedAtNanos;
    }
    return true;
  }

  /**
   * This replica leads, and a quorum has responded to requests sent at {@code contactNanos}. Those
   * voters elect no other leader for an election timeout.
   */
  synchronized void leads(long contactNanos) {
    freshAtNanos = contactNanos + electionNanos;
    pending = null;
    latest = null;
  }

  /** This replica does not lead. */
  synchronized void follows(long nowNanos) {
    if (freshAtNanos - nowNanos > 0) {
      freshAtNanos = nowNanos;
    }
  }

  /** The store was replaced, possibly by an older one. */
  synchronized void reset(long nowNanos) {
    freshAtNanos = nowNanos - UNKNOWN_MILLIS * 1_000_000;
    pending = null;
    latest = null;
  }

  /** Whether a live leader has committed entries after {@code appliedIndex}. */
  synchronized boolean isBehindLiveLeader(long appliedIndex, long nowNanos) {
    return latest != null
        && latest.commitIndex > appliedIndex
        && nowNanos - latest.receivedAtNanos < 5 * electionNanos;
  }
}
