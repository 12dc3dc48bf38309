package dev.partita.migrate.follow;

import dev.partita.base.Bytes;
import dev.partita.migrate.item.Change;
import dev.partita.migrate.item.Digests;
import dev.partita.migrate.remote.Permits;
import dev.partita.migrate.remote.TableReader;
import dev.partita.migrate.remote.TableWriter;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.spool.Entry;
import dev.partita.migrate.spool.Spool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Applies a spool to the target, one window at a time. */
final class Replay {
  private static final long WINDOW_BYTES = 2 << 20;
  private static final long IDLE_MILLIS = 20;

  private final Spool spool;
  private final Permits permits;
  private final AtomicLong applied = new AtomicLong();
  private volatile Map<Bytes, AtomicBoolean> watched = Map.of();
  private volatile long oldestMillis;
  private volatile boolean isHeld;

  Replay(Spool spool, Permits permits) {
    this.spool = spool;
    this.permits = permits;
  }

  /** Runs until the thread is interrupted or a change cannot be applied. */
  void run(TableReader source, TableWriter target) throws IOException, InterruptedException {
    while (true) {
      Spool.Positions positions = spool.positions();
      if (positions.applied() == positions.end()) {
        oldestMillis = 0;
        Thread.sleep(IDLE_MILLIS);
      } else if (isHeld) {
        Thread.sleep(IDLE_MILLIS);
      } else {
        Tasks.within(permits.pages(), () -> applyWindow(source, target));
      }
    }
  }

  private void applyWindow(TableReader source, TableWriter target)
      throws IOException, InterruptedException {
    Spool.Window window = Objects.requireNonNull(spool.read(WINDOW_BYTES));
    // Only now is it certain that the window has nothing that was spooled after the hold.
    if (isHeld) {
      return;
    }
    oldestMillis = window.changedAtMillis();
    Map<Bytes, Entry> latest = new LinkedHashMap<>();
    for (Entry entry : window.entries()) {
      latest.put(Digests.of(entry.key()), entry);
    }
    Map<Bytes, AtomicBoolean> flags = watched;
    latest.keySet().stream()
        .map(flags::get)
        .filter(Objects::nonNull)
        .forEach(isTouched -> isTouched.set(true));
    while (true) {
      try {
        apply(latest.values(), source, target);
        break;
      } catch (TableWriter.RefusedItemException refused) {
        // The image may be older than an index that the present item fits. Later entries still
        // bring the item up to date.
        Entry before =
            latest.put(Digests.of(refused.key()), Entry.of(Entry.Kind.REFRESH, refused.key()));
        if (before == null || before.kind() == Entry.Kind.REFRESH) {
          throw refused;
        }
      }
    }
    spool.markApplied(window);
    applied.addAndGet(window.entries().size());
  }

  private static void apply(Collection<Entry> entries, TableReader source, TableWriter target)
      throws IOException, InterruptedException {
    List<Change> changes = new ArrayList<>();
    List<byte[]> keys = new ArrayList<>();
    for (Entry entry : entries) {
      switch (entry.kind()) {
        case PUT -> changes.add(Change.put(entry.image()));
        case DELETE -> changes.add(Change.delete(entry.key()));
        case REFRESH -> keys.add(entry.key());
      }
    }
    target.write(changes);
    source.get(keys, target::write);
  }

  Predicate<Bytes> watch(Set<Bytes> keys) {
    Map<Bytes, AtomicBoolean> flags = new HashMap<>();
    keys.forEach(key -> flags.put(key, new AtomicBoolean()));
    watched = flags;
    return key -> Objects.requireNonNull(flags.get(key)).get();
  }

  void hold(boolean holds) {
    isHeld = holds;
  }

  long applied() {
    return applied.get();
  }

  /** When the oldest change of the window in progress was made; 0 if there is none. */
  long oldestMillis() {
    return oldestMillis;
  }
}
