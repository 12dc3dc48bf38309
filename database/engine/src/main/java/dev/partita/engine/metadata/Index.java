package dev.partita.engine.metadata;

import dev.partita.base.InvariantBrokenException;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.index.RowChange;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeySchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A secondary index of a table. Its methods cover what differs between kinds of index: how an item
 * becomes a row, where the rows lie, which reads are allowed and where capacity is charged. Code
 * that handles indexes names a kind only for what that kind alone has; CONTRIBUTING.md explains how
 * to add one.
 */
public sealed interface Index permits LocalIndex, PropagatedIndex {

  /** Name, number, key and projection. */
  IndexDefinition definition();

  /** The name of the index, unique within its table. */
  default String name() {
    return definition().name();
  }

  /** The key that key conditions apply to. */
  default KeySchema key() {
    return definition().key();
  }

  /** Which attributes the rows hold besides the keys. */
  default ProjectedAttributes projection() {
    return definition().projection();
  }

  /** The kind of index in one word, for operators. */
  String kind();

  /** The partitions that hold the rows: those of {@code table}, which it indexes, or its own. */
  PartitionMap partitions(TableDescriptor table);

  /**
   * The key of the row of an item; null if it has none.
   *
   * @param itemKey the item's own storage key
   */
  byte @Nullable [] rowKey(byte[] itemKey, Item item);

  /**
   * The storage key of the item whose row has this key.
   *
   * @param tableId of the item's table
   * @throws InvariantBrokenException if it is not the key of a row of the index
   */
  byte[] itemKey(int tableId, byte[] rowKey);

  /**
   * The prefix of the keys of all rows with one partition key.
   *
   * @param tableId of the table that the index belongs to
   */
  byte[] rowPrefix(int tableId, List<AttributeValue> partitionKey);

  /** The row of an item that has one. */
  default Item row(KeySchema tableKey, Item item) {
    return projection().project(item, key(), tableKey);
  }

  /** How the change of an item changes the rows. */
  default RowChange change(
      KeySchema tableKey, byte[] itemKey, @Nullable Item before, @Nullable Item after) {
    return RowChange.of(before, after, item -> rowKey(itemKey, item), item -> row(tableKey, item));
  }

  /**
   * Whether the rows match the items at any moment. If so, consistent reads are allowed, and
   * attributes that a row lacks are fetched from its item.
   */
  boolean isConsistent();

  /** Whether reads and writes are charged to the index; otherwise to its table. */
  boolean hasOwnThroughput();

  /** Whether Query, Scan and PartiQL know the index, though they may have to wait for it. */
  boolean isKnownToReaders();

  /** Whether it can be read: it has a row for every item that needs one. */
  boolean servesReads();
}
