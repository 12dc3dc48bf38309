package dev.partita.engine.metadata;

import dev.partita.engine.index.ProjectedAttributes;

/** A requested index, before it has ids; an index that needs no ids is its own draft. */
public sealed interface IndexDraft permits LocalIndex, PropagatedIndexDraft {

  /** Which attributes it will hold besides the keys. */
  ProjectedAttributes projection();
}
