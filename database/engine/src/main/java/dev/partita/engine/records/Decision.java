package dev.partita.engine.records;

/** What an update does with the record that it has read. */
public sealed interface Decision<T> {
  /** Writes nothing. */
  record Keep<T>() implements Decision<T> {}

  /** Creates or replaces the record. */
  record Write<T>(T value) implements Decision<T> {}

  /** Deletes the record if it exists. */
  record Delete<T>() implements Decision<T> {}

  static <T> Decision<T> keep() {
    return new Keep<>();
  }

  static <T> Decision<T> write(T value) {
    return new Write<>(value);
  }

  static <T> Decision<T> delete() {
    return new Delete<>();
  }
}
