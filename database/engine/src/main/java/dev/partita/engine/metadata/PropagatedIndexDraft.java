package dev.partita.engine.metadata;

import dev.partita.engine.index.IndexDefinition;
import dev.partita.model.KeySchema;

/** A requested {@link PropagatedIndex}, before it has a number and partitions. */
public non-sealed interface PropagatedIndexDraft extends IndexDraft {

  /** The name of the index. */
  String name();

  /** The key by which its rows are ordered. */
  KeySchema key();

  /** How many partitions it will have. */
  int partitionCount();

  /** The index, with status CREATING. */
  PropagatedIndex index(IndexDefinition definition, PartitionMap partitionMap);
}
