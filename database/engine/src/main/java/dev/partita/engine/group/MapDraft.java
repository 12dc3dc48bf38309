package dev.partita.engine.group;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An overlay over a map: holds the changes of a batch until {@link #apply} writes them to the map.
 */
final class MapDraft<K, V> {
  private final Map<K, V> base;
  private final Map<K, Optional<V>> changes = new HashMap<>();

  MapDraft(Map<K, V> base) {
    this.base = base;
  }

  @Nullable V get(K key) {
    Optional<V> changed = changes.get(key);
    return changed == null ? base.get(key) : changed.orElse(null);
  }

  void put(K key, V value) {
    changes.put(key, Optional.of(value));
  }

  void remove(K key) {
    changes.put(key, Optional.empty());
  }

  /** Each key with its value, changes included. */
  void forEach(BiConsumer<K, V> action) {
    base.forEach((key, value) -> {
      if (!changes.containsKey(key)) {
        action.accept(key, value);
      }
    });
    changes.forEach((key, value) -> value.ifPresent(changed -> action.accept(key, changed)));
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
