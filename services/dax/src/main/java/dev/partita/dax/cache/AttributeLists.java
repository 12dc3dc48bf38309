package dev.partita.dax.cache;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.partita.base.Bytes;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.codec.AttributeList;
import dev.partita.dax.codec.DaxException;
import dev.partita.dax.port.AttributeListStore;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the ids of attribute lists. A list is known while a cached reply uses it, while it is
 * among the latest in use, and while the store has it. Thread-safe.
 *
 * <p>Only lists that clients define are stored: they write with those ids for as long as they live,
 * whereas they ask for an id in a reply at once.
 */
public final class AttributeLists {
  private final AttributeListStore store;
  private final Cache<Long, AttributeList> referenced =
      Caffeine.newBuilder().executor(Runnable::run).weakValues().build();
  private final Latest replied;
  private final Latest defined;

  /** Keeps the latest lists within {@code bytesMax}. */
  public AttributeLists(AttributeListStore store, long bytesMax) {
    this.store = store;
    this.replied = new Latest(bytesMax / 2);
    this.defined = new Latest(bytesMax / 2);
  }

  /** The list for an item in a reply. */
  public AttributeList forReply(Collection<String> names) {
    AttributeList list = intern(AttributeList.of(names));
    replied.add(list);
    return list;
  }

  /** Registers a client's list. Completes when it is durable. */
  public CompletableFuture<AttributeList> define(AttributeList given) {
    AttributeList list = intern(given);
    if (list.id() == AttributeList.EMPTY.id() || defined.get(list.id()) != null) {
      return completedFuture(list);
    }
    CompletableFuture<Bytes> stored =
        list.encoded().size() > AttributeListStore.LIST_BYTES_MAX
            ? completedFuture(list.encoded())
            : store.putIfAbsent(list.id(), list.encoded());
    return stored.thenApply(encoded -> {
      checkSame(list, encoded);
      defined.add(list);
      return list;
    });
  }

  /** The list with this id; empty if it is unknown. */
  public CompletableFuture<Optional<AttributeList>> find(long id) {
    AttributeList known = id == AttributeList.EMPTY.id() ? AttributeList.EMPTY : defined.get(id);
    known = known != null ? known : referenced.getIfPresent(id);
    if (known != null || id < 2) {
      return completedFuture(Optional.ofNullable(known));
    }
    return store.get(id).thenApply(stored -> stored.flatMap(encoded -> restore(id, encoded)));
  }

  private Optional<AttributeList> restore(long id, Bytes encoded) {
    AttributeList list = AttributeList.read(new CborReader(encoded.array()));
    if (list.id() != id) {
      return Optional.empty();
    }
    list = intern(list);
    defined.add(list);
    return Optional.of(list);
  }

  private AttributeList intern(AttributeList list) {
    AttributeList known = requireNonNull(referenced.get(list.id(), _ -> list));
    checkSame(list, known.encoded());
    return known;
  }

  private static void checkSame(AttributeList list, Bytes encoded) {
    if (!list.encoded().equals(encoded)) {
      throw DaxException.invalid("Another set of attribute names has the id " + list.id());
    }
  }

  /** Strict LRU. Caffeine may reject a new entry, which a client is about to ask for. */
  private static final class Latest {
    private final LinkedHashMap<Long, AttributeList> lists = new LinkedHashMap<>(16, 0.75f, true);
    private long bytesFree;

    Latest(long bytesMax) {
      bytesFree = bytesMax;
    }

    synchronized @Nullable AttributeList get(long id) {
      return lists.get(id);
    }

    synchronized void add(AttributeList list) {
      if (lists.put(list.id(), list) == null) {
        bytesFree -= list.heapBytes();
      }
      while (bytesFree < 0 && lists.size() > 1) {
        bytesFree += requireNonNull(lists.pollFirstEntry()).getValue().heapBytes();
      }
    }
  }
}
