package dev.partita.model.member;

import org.jspecify.annotations.Nullable;

/** A structure in a request that satisfies the constraints of the API model. */
public interface RequestStructure {

  /** Its name in the API model. */
  String name();

  /** The member at the position of a {@link Slot}; null if the request left it out. */
  @Nullable Object get(int index);
}
