package dev.partita.engine.group;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An overlay over a map: holds the changes of a batch until {@link #apply} writes them to the map.
 */
final class MapDraft<K, V> {
  private final Map<K, V> base;
  private final Map<K, Optional<V>> changes = new HashMap<>();

  /** The changes of this batch and of those in flight, newest first. */
  private final List<Map<K, Optional<V>>> layers = new ArrayList<>();

  /** A draft on top of one part of each of the {@code earlier} drafts, newest first. */
  <D> MapDraft(Map<K, V> base, List<D> earlier, Function<D, MapDraft<K, V>> part) {
    this.base = base;
    layers.add(changes);
    earlier.forEach(draft -> layers.add(part.apply(draft).changes));
  }

  @Nullable V get(K key) {
    for (Map<K, Optional<V>> layer : layers) {
      Optional<V> changed = layer.get(key);
      if (changed != null) {
        return changed.orElse(null);
      }
    }
    return base.get(key);
  }

  void put(K key, V value) {
    changes.put(key, Optional.of(value));
  }

  void remove(K key) {
    changes.put(key, Optional.empty());
  }

  /** Each key with its value, changes included. */
  void forEach(BiConsumer<K, V> action) {
    Map<K, Optional<V>> all = new HashMap<>();
    layers.reversed().forEach(all::putAll);
    base.forEach((key, value) -> {
      if (!all.containsKey(key)) {
        action.accept(key, value);
      }
    });
    all.forEach((key, value) -> value.ifPresent(changed -> action.accept(key, changed)));
  }

  void apply() {
    changes.forEach((key, value) -> {
      if (value.isPresent()) {
        base.put(key, value.get());
      } else {
        base.remove(key);
      }
    });
  }
}
