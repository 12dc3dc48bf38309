package dev.partita.migrate.verify;

import dev.partita.base.Bytes;
import dev.partita.client.JsonTree;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.item.Change;
import dev.partita.migrate.item.Digests;
import dev.partita.migrate.item.ItemJson;
import dev.partita.migrate.remote.TableReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides about keys that differed between the scans. A round reads them from the source, waits
 * until the target has all changes up to then, and reads them from the target. A key that differs
 * although the replay did not write it meanwhile has diverged, if that holds in two rounds.
 */
final class Recheck {
  private static final int KEYS_MAX = 5_000;
  private static final int ROUNDS = 5;
  private static final int CONFIRMATIONS = 2;

  private final Comparison comparison;
  private final Differences differences;
  private final Map<Bytes, Suspect> suspects = new LinkedHashMap<>();
  private boolean isBehind;
  private boolean hasReadAhead;

  /**
   * An item as read from one side.
   *
   * @param digest null if there is no item
   * @param isLive whether it exists and has not expired
   */
  private record Seen(@Nullable Bytes digest, boolean isLive) {
    boolean matches(Seen other) {
      return Objects.equals(digest, other.digest) || (!isLive && !other.isLive);
    }
  }

  private static final class Suspect {
    final byte[] key;
    String kind = "";
    int rounds;
    int confirmations;
    boolean isRefreshed;

    Suspect(byte[] key) {
      this.key = key;
    }
  }

  Recheck(Comparison comparison, Differences differences) {
    this.comparison = comparison;
    this.differences = differences;
  }

  void add(DigestJoin.Row row) throws IOException, InterruptedException {
    suspects.put(row.keyDigest(), new Suspect(row.key().array()));
    while (suspects.size() >= KEYS_MAX) {
      round();
    }
  }

  /** Decides about all remaining keys. */
  void finish() throws IOException, InterruptedException {
    while (!suspects.isEmpty()) {
      round();
    }
  }

  private void round() throws IOException, InterruptedException {
    Follower follower = comparison.follower();
    Predicate<Bytes> wasReplayed =
        follower == null ? _ -> false : follower.watch(suspects.keySet());
    Map<Bytes, Seen> source = read(comparison.source());
    // Once, before the first key can be called diverged: the scans were made before this.
    boolean readsAhead =
        !hasReadAhead && suspects.values().stream().anyMatch(suspect -> suspect.confirmations > 0);
    hasReadAhead |= readsAhead;
    isBehind = isBehind || !comparison.catchUp(readsAhead);
    Map<Bytes, Seen> target = read(comparison.target());
    List<byte[]> refreshed = new ArrayList<>();
    for (Bytes digest : List.copyOf(suspects.keySet())) {
      Suspect suspect = Objects.requireNonNull(suspects.get(digest));
      Seen expected = Objects.requireNonNull(source.get(digest));
      Seen found = Objects.requireNonNull(target.get(digest));
      if (isDecided(suspect, expected, found, wasReplayed.test(digest), refreshed)) {
        suspects.remove(digest);
      }
    }
    if (follower != null) {
      comparison.target().get(refreshed, differences::backUp);
      follower.refresh(refreshed);
    }
  }

  private boolean isDecided(
      Suspect suspect, Seen expected, Seen found, boolean wasReplayed, List<byte[]> refreshed)
      throws IOException {
    if (expected.matches(found)) {
      if (suspect.isRefreshed) {
        differences.add(Differences.State.REPAIRED, suspect.kind, suspect.key);
      }
      return true;
    }
    if (!suspect.isRefreshed) {
      suspect.kind =
          found.digest == null ? "missing" : expected.digest == null ? "surplus" : "changed";
    }
    suspect.confirmations = wasReplayed || isBehind ? 0 : suspect.confirmations + 1;
    if (suspect.confirmations == CONFIRMATIONS) {
      if (comparison.repairs() && !suspect.isRefreshed) {
        suspect.isRefreshed = true;
        suspect.rounds = 0;
        suspect.confirmations = 0;
        refreshed.add(suspect.key);
        return false;
      }
      differences.add(Differences.State.DIVERGED, suspect.kind, suspect.key);
      return true;
    }
    if (isBehind) {
      differences.markBehind();
    }
    if (isBehind || (++suspect.rounds >= ROUNDS && suspect.confirmations == 0)) {
      differences.add(Differences.State.LAGGING, suspect.kind, suspect.key);
      return true;
    }
    return false;
  }

  private Map<Bytes, Seen> read(TableReader reader) throws IOException, InterruptedException {
    Map<Bytes, Seen> seen = new ConcurrentHashMap<>();
    List<String> keyNames = reader.table().keyNames();
    reader.get(
        suspects.values().stream().map(suspect -> suspect.key).toList(),
        changes -> {
          for (Change change : changes) {
            JsonTree item = JsonTree.parse(change.item());
            seen.put(
                Digests.of(ItemJson.key(item, keyNames)),
                change.isDeleted()
                    ? new Seen(null, false)
                    : new Seen(Digests.of(item), !comparison.hasExpired(item)));
          }
        });
    return seen;
  }
}
