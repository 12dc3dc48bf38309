package dev.partita.protocol.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.IOContext;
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

  /** The total length of the distinct names that one body may add to a cache. */
  private static final int NEW_NAME_BYTES_MAX = 256 * 1024;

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

    NameKeeper(StreamReadConstraints constraints) {
      super(settings(KEPT_NAME_LENGTH_MAX, true).streamReadConstraints(constraints));
    }

    @Override
    protected JsonParser _createParser(byte[] body, int offset, int length, IOContext context) {
      return new BodyParser(
          context,
          _parserFeatures,
          _byteSymbolCanonicalizer.makeChildOrPlaceholder(_factoryFeatures),
          body,
          offset,
          length);
    }

    int count() {
      return _byteSymbolCanonicalizer.size();
    }
  }

  /**
   * Limits the new names of one body; the parser validates only names that it has not cached.
   * Jackson grows its cache of long names in fixed steps, which takes quadratic time.
   */
  private static final class NameBudget extends StreamReadConstraints {
    private static final long serialVersionUID = 1L;
    private int bytes;

    NameBudget() {
      super(
          JSON_DEPTH_MAX,
          BODY_BYTES_MAX,
          DEFAULT_MAX_NUM_LEN,
          BODY_BYTES_MAX,
          KEPT_NAME_LENGTH_MAX,
          DEFAULT_MAX_TOKEN_COUNT);
    }

    @Override
    public void validateNameLength(int length) throws StreamConstraintsException {
      super.validateNameLength(length);
      bytes += length;
      if (bytes > NEW_NAME_BYTES_MAX) {
        throw new StreamConstraintsException("too many distinct names");
      }
    }
  }

  /**
   * The parser for nearly all bodies. It throws a {@link StreamConstraintsException} if names are
   * too long or too many for the cache, or if names were chosen to have the same hash. {@link
   * #plain} accepts them all.
   */
  JsonParser keepingNames(byte[] body) throws IOException {
    if (body.length > NEW_NAME_BYTES_MAX) {
      return new NameKeeper(new NameBudget()).createParser(body);
    }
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
