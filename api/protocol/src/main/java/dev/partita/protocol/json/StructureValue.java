package dev.partita.protocol.json;

import dev.partita.model.member.RequestStructure;
import dev.partita.protocol.shape.StructureShape;
import org.jspecify.annotations.Nullable;

/**
 * The members of a structure as read, by {@link StructureShape.Member#index}; null if the member
 * was missing or null. Depending on its shape, a member is a String, Boolean, Integer, Long,
 * Double, Bytes, AttributeValue, List, Map or StructureValue.
 */
public final class StructureValue implements RequestStructure {
  private final StructureShape shape;
  private final @Nullable Object[] members;

  public StructureValue(StructureShape shape) {
    this.shape = shape;
    this.members = new @Nullable Object[shape.members().size()];
  }

  /** The shape of this value. */
  public StructureShape shape() {
    return shape;
  }

  @Override
  public String name() {
    return shape.name();
  }

  @Override
  public @Nullable Object get(int index) {
    return members[index];
  }

  /** Throws AWS's SerializationException if the member has a value already. */
  void set(int index, @Nullable Object value) {
    if (members[index] != null) {
      throw JsonTypeErrors.duplicateKey();
    }
    members[index] = value;
  }
}
