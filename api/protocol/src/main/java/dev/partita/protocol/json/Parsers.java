package dev.partita.protocol.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/**
 * Creates JSON parsers. The normal ones share the names that they have seen, which saves most
 * strings and comparisons; the plain ones accept any names. Thread-safe.
 */
final class Parsers {
  /** The maximum length of a body, and so of any value in it. */
  private static final int BODY_BYTES_MAX = 16 * 1024 * 1024;

  /** Far more than 32 levels of attribute values need, and far too little to use much memory. */
  private static final int JSON_DEPTH_MAX = 1_000;

  /** Longer names are not cached. */
  private static final int KEPT_NAME_LENGTH_MAX = 512;

  /**
   * The cache is cleared when it has more names than this. Where names are data, nearly every
   * request has a new one, and for each new name a parser copies the whole cache.
   */
  private static final int KEPT_NAMES_MAX = 500;

  private final JsonFactory plain = new JsonFactory(settings(BODY_BYTES_MAX, false));
  private volatile NameKeeper names = new NameKeeper();

  private static JsonFactoryBuilder settings(int nameLengthMax, boolean keepNames) {
    return (JsonFactoryBuilder)
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNestingDepth(JSON_DEPTH_MAX)
                    .maxNameLength(nameLengthMax)
                    .maxStringLength(BODY_BYTES_MAX)
                    .maxDocumentLength(BODY_BYTES_MAX)
                    .build())
            .configure(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES, keepNames)
            .configure(JsonFactory.Feature.INTERN_FIELD_NAMES, false)
            .configure(JsonFactory.Feature.CHARSET_DETECTION, false);
  }

  /** Creates parsers that share a cache of names, and knows its size. */
  private static final class NameKeeper extends JsonFactory {
    private static final long serialVersionUID = 1L;

    NameKeeper() {
      super(settings(KEPT_NAME_LENGTH_MAX, true));
    }

    int count() {
      return _byteSymbolCanonicalizer.size();
    }
  }

  /**
   * The parser for nearly all bodies. It throws a {@link
   * com.fasterxml.jackson.core.exc.StreamConstraintsException} if a name is too long for the cache,
   * or if names were chosen to have the same hash. {@link #plain} accepts both.
   */
  JsonParser keepingNames(byte[] body) throws IOException {
    NameKeeper known = names;
    if (known.count() > KEPT_NAMES_MAX) {
      known = new NameKeeper();
      names = known;
    }
    return known.createParser(body);
  }

  /**
   * A parser without a name cache. Reads characters: over bytes it would detect the encoding
   * itself.
   */
  JsonParser plain(byte[] body) throws IOException {
    return plain.createParser(
        new InputStreamReader(new ByteArrayInputStream(body), StandardCharsets.UTF_8));
  }

  /** Clears the cache of names, because some collide with others. */
  void forgetNames() {
    names = new NameKeeper();
  }
}
