package dev.partita.global.replication;

import dev.partita.base.RandomSource;
import dev.partita.engine.feed.FeedBrokenException;
import dev.partita.engine.feed.TableFeed;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the subscription of one sender, and decides when it needs a scan: at its start, after an
 * overflow, and after a member has left. Used by the sender's thread only.
 */
final class Subscriber {
  private final TableFeed feed;
  private final RandomSource random;
  private final SenderFigures figures;
  private final String globalId;
  private final int member;
  private @Nullable SenderState state;

  /** Why the subscription has missed changes; null if it has not. */
  private @Nullable String damage;

  Subscriber(
      TableFeed feed, RandomSource random, SenderFigures figures, String globalId, int member) {
    this.feed = feed;
    this.random = random;
    this.figures = figures;
    this.globalId = globalId;
    this.member = member;
  }

  /** The present roster; throws if the receiver is no longer in it. */
  Roster roster() throws IOException {
    Roster roster = rosterIfMember();
    if (roster == null) {
      throw new IOException("the region is no longer a member");
    }
    return roster;
  }

  private @Nullable Roster rosterIfMember() {
    Roster roster = Roster.of(feed.table());
    return roster != null && roster.globalId().equals(globalId) && roster.member(member) != null
        ? roster
        : null;
  }

  Roster.Member receiver() throws IOException {
    return Objects.requireNonNull(roster().member(member));
  }

  /** The stored state, once {@link #subscribe} has returned. */
  SenderState state() {
    return Objects.requireNonNull(state);
  }

  /** Makes the next {@link #subscribe} start over. */
  void broke(String reason) {
    damage = reason;
  }

  /** Creates or repairs the subscription if needed. */
  SenderState subscribe() throws IOException {
    Roster roster = roster();
    SenderState present = SenderState.find(feed.table(), globalId, member);
    state = present;
    String reason = damage;
    if (present == null || reason != null) {
      Roster.Member receiver = Objects.requireNonNull(roster.member(member));
      // The source's scan covers what the other members wrote before they subscribed.
      boolean isCovered =
          reason == null && receiver.isJoining() && receiver.source() != roster.self();
      String id = "replica-" + member + "-" + HexFormat.of().toHexDigits(random.nextLong());
      store(new SenderState(id, globalId, member, roster.departures(), 0, isCovered ? null : ""));
      damage = null;
      if (reason != null) {
        figures.resyncing(reason);
      }
    } else if (present.departures() != roster.departures()) {
      store(
          new SenderState(
              present.id(), globalId, member, roster.departures(), present.since(), ""));
      figures.resyncing("a member has left, and its last writes may have reached only this one");
    }
    return state();
  }

  /**
   * Stores from when the partitions record, or checks that this still holds.
   *
   * @throws FeedBrokenException if a partition has started over
   */
  void opened(long since) throws IOException {
    if (state().since() == 0) {
      store(state().withSince(since));
    } else if (since > state().since()) {
      throw new FeedBrokenException("a partition was recreated and has lost its change log");
    }
  }

  /**
   * Replaces the stored state, and drops the subscriptions of members that have left. Fails if
   * another owner of the table has changed the state since it was read.
   */
  void store(SenderState next) throws IOException {
    SenderState expected = state;
    AtomicBoolean isCurrent = new AtomicBoolean();
    feed.edit(all -> {
      Roster roster = rosterIfMember();
      isCurrent.set(Objects.equals(expected, SenderState.find(feed.table(), globalId, member)));
      if (roster != null && isCurrent.get()) {
        all.removeIf(each -> {
          if (!each.kind().equals(SenderState.KIND)) {
            return false;
          }
          SenderState other = SenderState.of(each);
          return other.member() == member
              || !other.globalId().equals(globalId)
              || roster.member(other.member()) == null;
        });
        all.add(next.subscription());
      }
    });
    if (!isCurrent.get()) {
      throw new IOException("another node has changed the subscription");
    }
    state = next;
  }
}
