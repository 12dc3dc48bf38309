package dev.partita.inspect.traffic;

/** What is added up for an access pattern. Nodes exchange these by name. */
public enum Count {
  REQUESTS,
  /** Requests that succeeded and were not served from a cache. */
  EXECUTED,
  CACHE_HITS,
  ITEMS_READ,
  ITEMS_RETURNED,
  /** All units are counted in halves, of which every charge is a multiple. */
  READ_HALF_UNITS,
  WRITE_HALF_UNITS,
  /** Of the items that reads of an index returned. */
  RETURNED_BYTES,
  /** What the reads of an index would cost if its rows held only what was returned. */
  NEEDED_HALF_UNITS,
  /** Transactions with one action. */
  SINGLE_ACTIONS,
  /** Writes of a large item that could be compared with its previous state. */
  LARGE_WRITES,
  /** Those of them that changed little. */
  SMALL_CHANGES,
  /** The write units of the table for these. */
  SMALL_CHANGE_HALF_UNITS,
  /** Pages that ended before they had all that was asked for. */
  CUT_PAGES,
  /** Those of them that had read as many items as their Limit allows. */
  LIMITED_PAGES,
  /** Scans that reached the end; of a parallel scan, only the first segment counts. */
  FINISHED_SCANS,
  /** Items that scans returned, if exactly as many were deleted next. */
  CLEANED_ITEMS,
  /** Scans that only select items in which a number is below the current time. */
  EXPIRY_SCANS,
  /** Those of them that give the time in milliseconds. */
  MILLISECOND_SCANS,
  /** GetItems in a run that a batch could replace. */
  GETS_IN_RUNS,
  /** Unconditional puts of an item that was just read. */
  PUTS_AFTER_READS,
  /** The VectorSearchRequestBytes of the {@link #METERED_SEARCHES}. */
  SEARCHED_BYTES,
  METERED_SEARCHES,
  /** Requests for a further page. */
  NEXT_PAGES,
  UNPROCESSED_ITEMS,
  /** Unprocessed items that were sent again. */
  RESENT_ITEMS,
  /** The nodes that have seen the pattern. */
  NODES
}
