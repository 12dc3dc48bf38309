package dev.partita.engine.group;

import org.jspecify.annotations.Nullable;

/** What a read found that neither touches the disk nor waits. */
public sealed interface CachedItem {
  /** There is no such item. */
  CachedItem ABSENT = new Known(null);

  /** The only {@link NotCached}. */
  CachedItem NOT_CACHED = new NotCached();

  /** The only {@link Elsewhere}. */
  CachedItem ELSEWHERE = new Elsewhere();

  /** The item, or null if there is none. */
  record Known(@Nullable StoredItem item) implements CachedItem {}

  /** Answering needs the disk. */
  record NotCached() implements CachedItem {}

  /** Another node has to be asked, which takes no thread. */
  record Elsewhere() implements CachedItem {}
}
