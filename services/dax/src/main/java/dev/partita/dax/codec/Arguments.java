package dev.partita.dax.codec;

import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborException;
import dev.partita.dax.cbor.CborReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the arrays in requests. */
public final class Arguments {
  /** Far above the limits of batches and transactions, which the backend checks. */
  private static final int ELEMENTS_MAX = 4096;

  private Arguments() {}

  /** Limits the objects that one array or map of a request can become. */
  public static void checkCount(int index) {
    if (index >= ELEMENTS_MAX) {
      throw new CborException("an array or map has more than " + ELEMENTS_MAX + " elements");
    }
  }

  /** Reads an array, and returns a reader at each of its elements. Null counts as empty. */
  public static List<CborReader> elements(CborReader in) {
    List<CborReader> elements = new ArrayList<>();
    int length = in.skipNull() ? 0 : in.container(Cbor.ARRAY);
    for (int i = 0; in.hasNext(length, i); i++) {
      checkCount(i);
      elements.add(in.duplicate());
      in.skip();
    }
    return elements;
  }

  /** Reads an array of {@code count} elements. Null counts as that many nulls. */
  public static List<CborReader> column(CborReader in, int count) {
    if (in.peek() == Cbor.NULL) {
      byte[] nil = in.raw();
      return Stream.generate(() -> new CborReader(nil)).limit(count).toList();
    }
    List<CborReader> elements = elements(in);
    if (elements.size() != count) {
      throw new CborException("the arrays of a transaction differ in length");
    }
    return elements;
  }
}
