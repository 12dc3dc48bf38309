package dev.partita.engine.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.model.Item;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares the change records of a region with the writes that it has made or received. */
final class RegionHistory {
  private final MemoryRegion region;

  /** For each key, the writes that beat all that the region had seen before them. */
  private final Map<Bytes, List<VersionedWrite>> winners = new HashMap<>();

  RegionHistory(MemoryRegion region) {
    this.region = region;
  }

  /** Notes a local write, or one that was delivered and not held back. */
  void add(VersionedWrite write) {
    List<VersionedWrite> ofKey =
        winners.computeIfAbsent(Bytes.wrap(write.key()), _ -> new ArrayList<>());
    if (ofKey.isEmpty() || RegionSimulation.ORDER.compare(write, ofKey.getLast()) > 0) {
      ofKey.add(write);
    }
  }

  /** Each record continues the previous one of its item with a winner, up to the present item. */
  void check(int keys) throws IOException {
    Map<Bytes, ChangeRecord> latest = new HashMap<>();
    Map<Bytes, Iterator<VersionedWrite>> remaining = new HashMap<>();
    winners.forEach((key, writes) -> remaining.put(key, writes.iterator()));
    for (ChangeRecord change : region.archived()) {
      ChangeRecord previous = latest.put(Bytes.wrap(change.itemKey()), change);
      assertEquals(imageAfter(previous), change.oldImage(), "the changes have a gap");
      assertNotEquals(change.oldImage(), change.newImage());
      assertTrue(previous == null || previous.writeTime() < change.writeTime());
      Bytes key = Bytes.wrap(VersionedWrite.portableKey(change.itemKey()));
      assertTrue(
          skipTo(remaining.get(key), change.newImage()), "the changes have a write that lost");
    }
    for (int key = 0; key < keys; key++) {
      ChangeRecord last = latest.get(Bytes.wrap(region.storageKey(key)));
      assertEquals(region.get(key), imageAfter(last), "the changes have a gap");
    }
  }

  private static @Nullable Item imageAfter(@Nullable ChangeRecord change) {
    return change == null ? null : change.newImage();
  }

  private static boolean skipTo(Iterator<VersionedWrite> writes, @Nullable Item image) {
    while (writes.hasNext()) {
      if (Objects.equals(writes.next().item(), image)) {
        return true;
      }
    }
    return false;
  }
}
