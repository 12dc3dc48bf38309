package dev.partita.vector.search;

import dev.partita.model.Item;
import java.util.List;

/** What a group answers to a {@link VectorQuery}. */
public sealed interface SearchResult {

  /** The most bytes of the items of a response. */
  long ITEM_BYTES_MAX = 16 << 20;

  /** The best matches, in any order. */
  record Matches(List<Match> matches) implements SearchResult {}

  /** Why there are no matches. */
  enum Refusal implements SearchResult {
    /** The graph is incomplete, and there are too many rows to scan. */
    BUILDING,
    /** The items exceed {@link #ITEM_BYTES_MAX}. */
    TOO_LARGE,
    /** There is no memory for the items now. */
    NO_MEMORY
  }

  /**
   * An item as it is returned.
   *
   * @param chargedBytes its size, with four bytes for each dimension of a returned vector
   */
  record Match(double score, Item item, int chargedBytes) {}
}
