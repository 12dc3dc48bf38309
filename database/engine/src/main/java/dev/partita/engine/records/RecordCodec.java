package dev.partita.engine.records;

import java.io.IOException;

/** The stored form of one type of record. It is a data format: older nodes read it too. */
public interface RecordCodec<T> {
  /** The bytes of a record; always the same for the same object. */
  byte[] encode(T record) throws IOException;

  /** The record in {@code content}; throws if that is malformed. */
  T decode(byte[] content) throws IOException;
}
