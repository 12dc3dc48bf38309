package dev.partita.migrate.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.client.JsonTree;
import dev.partita.migrate.item.Expiry;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.spool.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the changes of a table that writers made, as opposed to time to live. Only the region that
 * performs an expiry marks its record, so in a global table an expiry is recognised by the deleted
 * item: the record's old image, or else the item that the target still has. Thread-safe.
 */
public final class WriteWatch {
  private static final int KEYS_MAX = 100;

  /** A record's time is rounded down to the second. */
  private static final long ROUNDING_MILLIS = 1_000;

  private final Expiry expiry;
  private final Remote target;
  private final String targetTable;
  private final AtomicLong writes = new AtomicLong();

  /** A watch for a source with this time to live, whose changes are applied to this table. */
  public WriteWatch(Expiry expiry, Remote target, String targetTable) {
    this.expiry = expiry;
    this.target = target;
    this.targetTable = targetTable;
  }

  /** The writes so far. */
  public long writes() {
    return writes.get();
  }

  /** Examines changes before they are spooled. */
  void observe(List<StreamEntries.Converted> changes) throws IOException, InterruptedException {
    List<JsonTree> unknown = new ArrayList<>();
    long latest = 0;
    for (StreamEntries.Converted change : changes) {
      byte[] before = change.oldImage();
      long millis = change.createdMillis() + ROUNDING_MILLIS;
      if (change.isByService()) {
        continue;
      }
      if (change.entry().kind() != Entry.Kind.DELETE || !expiry.isEnabled()) {
        writes.incrementAndGet();
      } else if (before == null) {
        unknown.add(JsonTree.parse(change.entry().key()));
        latest = Math.max(latest, millis);
      } else if (!expiry.hasExpired(JsonTree.parse(before), millis)) {
        writes.incrementAndGet();
      }
    }
    for (int first = 0; first < unknown.size(); first += KEYS_MAX) {
      countLive(unknown.subList(first, Math.min(unknown.size(), first + KEYS_MAX)), latest);
    }
  }

  /** An item that the target lacks was deleted by its own time to live. */
  private void countLive(List<JsonTree> keys, long millis) throws InterruptedException {
    Map<String, ?> lookup =
        Map.of(
            "Keys",
            keys,
            "ConsistentRead",
            true,
            "ProjectionExpression",
            "#e",
            "ExpressionAttributeNames",
            Map.of("#e", expiry.attribute()));
    try {
      target
          .client()
          .sendAll(
              "BatchGetItem",
              request(new JsonTree(Map.of(targetTable, lookup))),
              answer -> {
                writes.addAndGet(
                    answer.get("Responses").get(targetTable).elements().stream()
                        .filter(item -> !expiry.hasExpired(item, millis))
                        .count());
                JsonTree left = answer.get("UnprocessedKeys");
                return left.members().isEmpty() ? new byte[0] : request(left);
              });
    } catch (IOException undecided) {
      // The spool must go on, and a delete that may be a writer's must block the cut-over.
      writes.addAndGet(keys.size());
    }
  }

  private static byte[] request(JsonTree tables) {
    return new JsonTree(Map.of("RequestItems", tables)).json().getBytes(UTF_8);
  }
}
