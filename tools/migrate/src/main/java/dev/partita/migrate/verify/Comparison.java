package dev.partita.migrate.verify;

import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.client.JsonTree;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.item.Digests;
import dev.partita.migrate.item.Expiry;
import dev.partita.migrate.item.ItemJson;
import dev.partita.migrate.remote.ScanProgress;
import dev.partita.migrate.remote.TableReader;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares a table with its copy, in both directions.
 *
 * @param follower null if changes are not carried
 * @param expiryAttribute of the target's time to live; empty if it is disabled
 * @param patience how long to wait for the replay to catch up
 */
public record Comparison(
    TableReader source,
    TableReader target,
    @Nullable Follower follower,
    String expiryAttribute,
    Duration patience,
    boolean repairs,
    Clock clock) {
  private static final long BUCKET_BYTES_MAX = 4 << 20;

  /** The empty pages that a shard must return before a missing change is called lost. */
  private static final int EMPTY_PAGES = 1_000;

  /**
   * Waits until the target has all changes made so far; false if that takes too long.
   *
   * @param isThorough whether to look for changes behind a long run of empty pages
   */
  boolean catchUp(boolean isThorough) throws InterruptedException {
    long now = clock.monotonicNanos();
    if (follower != null && isThorough) {
      follower.readAhead(EMPTY_PAGES, now);
    }
    return follower == null || follower.awaitApplied(now, patience);
  }

  /** Scans both tables and adds the keys that differ. Deletes {@code scratch} afterwards. */
  public void run(
      ScanProgress sourceScan, ScanProgress targetScan, Path scratch, Differences differences)
      throws IOException, InterruptedException {
    StateDirectory.delete(scratch);
    try (DigestJoin join = new DigestJoin(scratch, BUCKET_BYTES_MAX)) {
      Tasks.runAll(
          List.of(
              () -> source.scan(sourceScan, items -> add(join, items, true)),
              () -> target.scan(targetScan, items -> add(join, items, false))));
      Recheck recheck = new Recheck(this, differences);
      join.differences(recheck::add);
      recheck.finish();
    } finally {
      StateDirectory.delete(scratch);
    }
  }

  private void add(DigestJoin join, List<byte[]> items, boolean isSource) throws IOException {
    List<String> keyNames = source.table().keyNames();
    for (byte[] json : items) {
      JsonTree item = JsonTree.parse(json);
      JsonTree key = ItemJson.key(item, keyNames);
      join.add(
          new DigestJoin.Row(
              isSource, Digests.of(key), Digests.of(item), Bytes.wrap(ItemJson.bytes(key))));
    }
  }

  /** The two sides delete an expired item at different times, so it counts as absent. */
  boolean hasExpired(JsonTree item) {
    return new Expiry(expiryAttribute).hasExpired(item, clock.wallMillis());
  }
}
