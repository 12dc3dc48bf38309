package dev.partita.storage.heap;

import dev.partita.base.RandomSource;
import dev.partita.storage.WritableStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** The stores of one database, by replication group. Thread-safe. */
public final class HeapVolume implements AutoCloseable {
  private final HeapBudget budget;
  private final RandomSource random;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Integer, HeapStore> stores = new ConcurrentHashMap<>();
  private final Set<HeapSnapshot> retained = ConcurrentHashMap.newKeySet();
  private volatile Image retainedImage = Image.EMPTY;

  /** Starts with the stores of {@code origin}, which is {@linkplain #retain retained}. */
  public static HeapVolume open(HeapBudget budget, Image origin, RandomSource random) {
    HeapVolume volume = new HeapVolume(budget, random);
    origin.stores.forEach((id, contents) -> volume.stores.put(id, volume.newStore(contents)));
    volume.retain(origin);
    return volume;
  }

  private HeapVolume(HeapBudget budget, RandomSource random) {
    this.budget = budget;
    this.random = random;
  }

  private HeapStore newStore(Contents contents) {
    return budget.add(new HeapStore(budget, contents, lock, random));
  }

  /** The store of a group; a new group gets an empty one. Closing it deletes its contents. */
  public WritableStore store(int group) {
    return stores.compute(
        group,
        (_, store) -> store == null || store.held == null ? newStore(Contents.EMPTY) : store);
  }

  /** The current state of all open stores. */
  public Image image() {
    Map<Integer, Contents> image = new HashMap<>();
    lock.lock();
    try {
      stores.forEach((id, store) -> {
        Contents contents = store.held;
        if (contents != null) {
          image.put(id, contents);
        }
      });
    } finally {
      lock.unlock();
    }
    return new Image(image);
  }

  /** Keeps {@code image} in place of the previous one, and counts it against the budget. */
  public void retain(Image image) {
    retained.forEach(HeapSnapshot::close);
    image.stores.values().forEach(contents -> HeapSnapshot.open(budget, contents, retained));
    retainedImage = image;
  }

  /** The image of the last {@link #retain}. */
  public Image retained() {
    return retainedImage;
  }

  @Override
  public void close() {
    stores.values().forEach(HeapStore::close);
    retain(Image.EMPTY);
    budget.invalidate();
  }
}
