package dev.partita.engine.capacity;

/** Whether a split would share the load of a partition, or why not. */
public enum SplitHelp {
  /** It would. */
  HELPS,
  /** There was too little load lately to say. */
  UNKNOWN,
  /** One item takes most of the load. */
  ONE_ITEM,
  /** Keys are accessed in their order, so that all load is in one part at any time. */
  KEYS_IN_ORDER,
  /** A local index keeps the item collection together that takes most of the load. */
  LOCAL_INDEX
}
