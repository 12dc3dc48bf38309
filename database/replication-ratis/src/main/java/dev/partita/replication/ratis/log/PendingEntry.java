package dev.partita.replication.ratis.log;

import dev.partita.replication.AppendCallback;
import dev.partita.replication.BatchId;
import dev.partita.replication.LogEntry;
import dev.partita.replication.ratis.division.Proposal;
import dev.partita.replication.ratis.store.LogMessage;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** An entry in flight. */
final class PendingEntry {
  private final LogEntry entry;
  private final AppendCallback callback;
  private final long term;
  private final List<Proposal> proposals = new ArrayList<>();
  private final long sentAtNanos;

  /**
   * An entry that is about to be proposed.
   *
   * @param term of Raft's, under which it was evaluated
   */
  PendingEntry(LogEntry entry, int format, AppendCallback callback, long term, long nowNanos) {
    this.entry = entry;
    this.callback = callback;
    this.term = term;
    this.sentAtNanos = nowNanos;
    for (ByteString message : LogMessage.of(entry, format)) {
      Proposal proposal = new Proposal(term, message);
      if (!proposals.isEmpty()) {
        proposal.follow(proposals.getLast().state());
      }
      proposals.add(proposal);
    }
  }

  LogEntry entry() {
    return entry;
  }

  AppendCallback callback() {
    return callback;
  }

  long term() {
    return term;
  }

  /** Its messages; it can take effect only once the last is logged. */
  List<Proposal> proposals() {
    return proposals;
  }

  /** When it was proposed, on the monotonic clock. */
  long sentAtNanos() {
    return sentAtNanos;
  }

  boolean isCertainlyNotLogged() {
    return proposals.getLast().giveUp();
  }

  boolean is(long loggedTerm, BatchId id) {
    return term == loggedTerm && entry.batchId().equals(id);
  }
}
