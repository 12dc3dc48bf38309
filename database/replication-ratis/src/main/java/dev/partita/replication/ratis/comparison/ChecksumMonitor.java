package dev.partita.replication.ratis.comparison;

import dev.partita.base.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader: compares each follower's {@link RunningChecksum} with its own. An idle group sends
 * nothing. Not thread-safe.
 */
public final class ChecksumMonitor implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ChecksumMonitor.class);

  /** After a failure: the follower is down, fenced, or runs a version without checksums. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(15);

  private static final Duration IDLE_MAX = Duration.ofSeconds(60);
  private static final Duration LAG_WAIT = Duration.ofSeconds(5);
  private static final Duration LAG_POLL = Duration.ofMillis(100);

  private final int groupId;
  private final String self;
  private final RunningChecksum own;
  private final Participant.Connector connector;
  private final Clock clock;
  private final Map<Participant, Follower> followers = new HashMap<>();

  private static final class Follower {
    /** The first entry that has not been compared. */
    long next;

    @Nullable RemoteReplica connection;
    long askedAtNanos;
    boolean hasFailed;

    void disconnect() {
      if (connection != null) {
        connection.close();
        connection = null;
      }
    }
  }

  /** {@code self} is the name of this node, and {@code own} the checksum of its replica. */
  public ChecksumMonitor(
      int groupId, String self, RunningChecksum own, Participant.Connector connector, Clock clock) {
    this.groupId = groupId;
    this.self = self;
    this.own = own;
    this.connector = connector;
    this.clock = clock;
  }

  /**
   * Compares the entries that were applied since the last call, and acts on a difference. Blocks.
   *
   * @return null if no checksum differed
   */
  public @Nullable ComparisonResult check(List<Participant> members) throws InterruptedException {
    followers.forEach((member, follower) -> {
      if (!members.contains(member)) {
        follower.disconnect();
      }
    });
    followers.keySet().retainAll(members);
    for (Participant member : members) {
      if (!member.node().equals(self)) {
        RunningChecksum.Window differing =
            compare(member, followers.computeIfAbsent(member, _ -> new Follower()));
        if (differing != null) {
          return judge(members, differing.first(), differing.last());
        }
      }
    }
    return null;
  }

  private RunningChecksum.@Nullable Window compare(Participant member, Follower follower) {
    long silentNanos = clock.monotonicNanos() - follower.askedAtNanos;
    RunningChecksum.Window unchecked = own.window(follower.next, Long.MAX_VALUE);
    if (unchecked.isEmpty() || (follower.hasFailed && silentNanos < RETRY_AFTER.toNanos())) {
      if (silentNanos > IDLE_MAX.toNanos()) {
        follower.disconnect();
      }
      return null;
    }
    try {
      if (follower.connection == null) {
        follower.connection = new RemoteReplica(member, connector);
      }
      RunningChecksum.Window theirs =
          follower.connection.entries(unchecked.first(), unchecked.last());
      follower.hasFailed = false;
      follower.next = theirs.last() + 1;
      RunningChecksum.Window ours = own.window(theirs.first(), theirs.last());
      return ours.spans(theirs.first(), theirs.last()) && !theirs.equals(ours) ? theirs : null;
    } catch (IOException failed) {
      LOGGER.debug("group {}: no checksum from node {}", groupId, member.node(), failed);
      follower.hasFailed = true;
      follower.disconnect();
      return null;
    } finally {
      follower.askedAtNanos = clock.monotonicNanos();
    }
  }

  private ComparisonResult judge(List<Participant> members, long first, long last)
      throws InterruptedException {
    String subject = "the log entries %d to %d".formatted(first, last);
    try (Panel panel = new Panel(members, connector, clock)) {
      Map<String, RunningChecksum.Window> windows = new TreeMap<>();
      panel.each(RemoteReplica::status);
      panel.each(replica -> windows.put(replica.node(), awaitWindow(replica, first, last)));
      panel.separate(windows, subject);
      return panel.conclude(/* isWholeStore= */ false, 0);
    }
  }

  private RunningChecksum.Window awaitWindow(RemoteReplica replica, long first, long last)
      throws IOException, InterruptedException {
    long start = clock.monotonicNanos();
    do {
      RunningChecksum.Window window = replica.entries(first, last);
      if (window.spans(first, last)) {
        return window;
      }
      Thread.sleep(LAG_POLL);
    } while (clock.monotonicNanos() - start < LAG_WAIT.toNanos());
    throw new IOException("it has no checksum of these entries");
  }

  /** Closes the connections. The monitor can be used again. */
  @Override
  public void close() {
    followers.values().forEach(Follower::disconnect);
    followers.clear();
  }
}
