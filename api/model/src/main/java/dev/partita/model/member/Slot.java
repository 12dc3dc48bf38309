package dev.partita.model.member;

import dev.partita.base.InvariantBrokenException;
import org.jspecify.annotations.Nullable;

/** Reads one member of a structure as a typed value. */
public interface Slot<T> {

  /** The member of {@code value}, or null if the request left it out. */
  @Nullable T get(RequestStructure value);

  /** The member of {@code value}, which the API model requires. */
  default T require(RequestStructure value) {
    T member = get(value);
    if (member == null) {
      throw new InvariantBrokenException("A required member is null in " + value.name());
    }
    return member;
  }
}
