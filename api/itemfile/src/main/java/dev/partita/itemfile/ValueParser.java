package dev.partita.itemfile;

import java.io.IOException;

/** Parses the value at a reader's current position. */
@FunctionalInterface
interface ValueParser<T> {
  T parse() throws IOException;
}
