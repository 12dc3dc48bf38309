package dev.partita.storage;

/** The result of a read that may not touch the disk. */
public sealed interface CachedRead {
  /** The only {@link Absent}. */
  CachedRead ABSENT = new Absent();

  /** The only {@link NotCached}. */
  CachedRead NOT_CACHED = new NotCached();

  /** The key has this value. The array is a private copy for the caller. */
  record Found(byte[] value) implements CachedRead {}

  /** The key has no value. */
  record Absent() implements CachedRead {}

  /** The value may be on disk: read it with {@link KeyValueStore#get}. */
  record NotCached() implements CachedRead {}
}
