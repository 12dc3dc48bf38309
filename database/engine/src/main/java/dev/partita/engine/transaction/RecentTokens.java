package dev.partita.engine.transaction;

import dev.partita.base.Clock;
import dev.partita.engine.group.TokenClaim;
import dev.partita.storage.format.ItemKeyFormat;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;

/**
 * The tokens of requests that this coordinator has carried out recently. A token is stored in the
 * group of its request's first item, where a repeated request finds it; a different request with
 * the same token may go to another group, and is detected here. The oldest are forgotten first.
 * Thread-safe.
 */
final class RecentTokens {
  /** As long as a group keeps them. */
  private static final long NANOS_KEPT = Duration.ofMinutes(10).toNanos();

  private final Clock clock;

  /** Beyond it, another request with an old token is carried out like a new one. */
  private final int countMax;

  /** By the hash of their names, the oldest first. */
  private final LinkedHashMap<Long, Seen> tokens = new LinkedHashMap<>();

  private record Seen(int requestHash, long atNanos) {}

  RecentTokens(Clock clock, int countMax) {
    this.countMax = countMax;
    this.clock = clock;
  }

  /** Whether the token was used for a different request. */
  synchronized boolean contradict(TokenClaim claim) {
    Seen seen = tokens.get(nameOf(claim));
    return seen != null
        && seen.requestHash != claim.digest().hashCode()
        && clock.monotonicNanos() - seen.atNanos < NANOS_KEPT;
  }

  /** Notes the token of a request that was carried out. */
  synchronized void add(TokenClaim claim) {
    long now = clock.monotonicNanos();
    dropOld(now);
    tokens.putIfAbsent(nameOf(claim), new Seen(claim.digest().hashCode(), now));
  }

  private void dropOld(long now) {
    Iterator<Seen> oldest = tokens.values().iterator();
    while (oldest.hasNext()
        && (now - oldest.next().atNanos >= NANOS_KEPT || tokens.size() >= countMax)) {
      oldest.remove();
    }
  }

  private static long nameOf(TokenClaim claim) {
    return ItemKeyFormat.hash(claim.name().array());
  }
}
