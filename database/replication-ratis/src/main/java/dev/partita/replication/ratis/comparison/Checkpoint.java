package dev.partita.replication.ratis.comparison;

import dev.partita.storage.ColumnFamily;
import java.util.Comparator;
import java.util.HexFormat;

/**
 * The progress of a comparison. All replicas with the same {@code pass} were equal before this key.
 *
 * @param pass a random number, drawn when the comparison began at the first key
 * @param key in hexadecimal, which sorts like the bytes
 */
record Checkpoint(long pass, ColumnFamily family, String key) {
  static final Comparator<Checkpoint> ORDER =
      Comparator.comparing(Checkpoint::family).thenComparing(Checkpoint::key);

  /** Longer keys are cut to fit the file. A prefix sorts earlier, so no row is skipped. */
  private static final int KEY_BYTES_MAX = 1_024;

  static Checkpoint before(long pass, RangeDigest.Range range) {
    int length = Math.min(range.start().length, KEY_BYTES_MAX);
    return new Checkpoint(pass, range.family(), HexFormat.of().formatHex(range.start(), 0, length));
  }

  RangeDigest.Range range(long bytesMax) {
    return new RangeDigest.Range(family, HexFormat.of().parseHex(key), bytesMax);
  }

  String encode() {
    return pass + " " + family.name() + " " + key;
  }

  static Checkpoint decode(String text) {
    String[] words = text.split(" ", -1);
    if (words.length != 3) {
      throw new IllegalArgumentException("malformed checkpoint");
    }
    return new Checkpoint(Long.parseLong(words[0]), ColumnFamily.valueOf(words[1]), words[2]);
  }
}
