package dev.partita.json;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Map;

/**
 * A record that defines a JSON object, for its writer and its reader alike. Each component is a
 * member, in order: {@code tableName} is {@code TableName}, and {@code isReady} is {@code Ready}.
 * <b>Renaming a component therefore changes the format</b>, unless {@link Name} keeps the member.
 *
 * <p>A component is a string, long, double, boolean, {@code Instant}, list, map with string keys,
 * another record, or an {@code Object} for any tree. Constants of an enum are strings, because a
 * newer version may have more of them.
 *
 * <p>Versions differ during a rolling upgrade, so reading accepts missing and unknown members. A
 * missing member is null if its component is {@code @Nullable}, and otherwise empty, 0 or false.
 * Null components are not written.
 */
public interface JsonRecord {
  /** The name of a member that differs from that of its component. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  @interface Name {
    String value();
  }

  /** A record whose members are part of the enclosing object. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  @interface Inline {}

  /**
   * The last component of a record that is passed on: a map of the members that this version does
   * not know. An inline record reads none, because they belong to the enclosing one.
   */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  @interface Unknown {}

  /** Converts this record to a new, mutable object. */
  default Map<String, Object> toTree() {
    return RecordLayout.of(getClass()).write(this);
  }

  /**
   * Converts an object to a record.
   *
   * @throws IOException if a member has the wrong type, or a required time is missing
   */
  static <R extends JsonRecord> R fromTree(Class<R> type, Map<?, ?> object) throws IOException {
    return type.cast(RecordLayout.of(type).read(object));
  }

  /** As {@link #fromTree}, for the text of an object. */
  static <R extends JsonRecord> R parse(Class<R> type, String json) throws IOException {
    return fromTree(type, RecordLayout.parse(json));
  }
}
