package dev.partita.protocol;

import dev.partita.protocol.json.StructureValue;
import dev.partita.protocol.shape.StructureShape;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members of a validated request, by their names in the API. Authorization reads them, so that
 * it does not depend on the request type of each operation.
 */
public final class SentMembers {
  private final StructureValue value;

  SentMembers(StructureValue value) {
    this.value = value;
  }

  /** A string; null if it is absent. */
  public @Nullable String text(String name) {
    return member(name) instanceof String text ? text : null;
  }

  /** A structure; null if it is absent. */
  public @Nullable SentMembers structure(String name) {
    return member(name) instanceof StructureValue structure ? new SentMembers(structure) : null;
  }

  /** A list of strings; empty if it is absent. */
  public List<String> texts(String name) {
    return elements(name, String.class);
  }

  /** A list of structures; empty if it is absent. */
  public List<SentMembers> structures(String name) {
    return elements(name, StructureValue.class).stream().map(SentMembers::new).toList();
  }

  private <T> List<T> elements(String name, Class<T> type) {
    return member(name) instanceof List<?> list
        ? list.stream().filter(type::isInstance).map(type::cast).toList()
        : List.of();
  }

  private @Nullable Object member(String name) {
    StructureShape.Member member = value.shape().member(name);
    return member == null ? null : value.get(member.index());
  }
}
