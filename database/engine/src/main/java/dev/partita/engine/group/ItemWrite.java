package dev.partita.engine.group;

import dev.partita.engine.index.IndexDefinition;
import dev.partita.model.Item;
import dev.partita.model.expression.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a write does to one item. Plain data: it can wait, be evaluated more than once, and cross a
 * network ({@link ItemWriteFormat}). The group's writer evaluates it against the item as it is.
 */
public sealed interface ItemWrite {

  /**
   * Puts an item in the place of what is there.
   *
   * @param condition null if there is none
   */
  record Put(Item item, @Nullable Condition condition) implements ItemWrite {}

  /**
   * Changes attributes of an item, or creates it.
   *
   * @param key the key attributes, from which the item is created if there is none
   * @param condition null if there is none
   * @param indexes those of the table, whose keys the update must not make invalid
   */
  record Update(
      Item key,
      dev.partita.model.expression.Update update,
      @Nullable Condition condition,
      List<IndexDefinition> indexes)
      implements ItemWrite {
    /** AWS's message for an update that makes an item too large. */
    public static final String TOO_LARGE =
        "Item size to update has exceeded the maximum allowed size";
  }

  /**
   * Deletes an item, if there is one.
   *
   * @param condition null if there is none
   */
  record Delete(@Nullable Condition condition) implements ItemWrite {}

  /** Leaves the item as it is and demands that the condition holds. */
  record Check(Condition condition) implements ItemWrite {}

  /**
   * Deletes an expired item, unless its expiry or the table's time to live has changed meanwhile.
   *
   * @param second the expiry that was found, in seconds since 1970
   */
  record Expire(long second) implements ItemWrite {}

  /** Whether it only ever deletes, which frees space. */
  default boolean isDeletion() {
    return this instanceof Delete || this instanceof Expire;
  }
}
