package dev.partita.triggers;

import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares Partita's shard iterators, because the Streams API does not say whether an empty page is
 * the end of an open shard. The engine's {@code IteratorSeal} defines their format.
 */
final class PartitaIterators {
  private static final Pattern SEALED = Pattern.compile("\\|1\\|([\\w-]{72}|[\\w-]{76})$");

  /** An iterator begins with its stream, partition and shard. */
  private static final int SHARD_END = 20;

  private static final int SEQUENCE_END = SHARD_END + Long.BYTES;

  /** The length of an iterator that a test control has told to return an empty page. */
  private static final int DELAYED_LENGTH = 57;

  private PartitaIterators() {}

  /**
   * Whether a request has moved its iterator, so that records may follow even an empty page. False
   * for the iterators of other servers.
   */
  static boolean hasMoved(String sent, String returned) {
    Matcher first = SEALED.matcher(sent);
    Matcher second = SEALED.matcher(returned);
    if (!first.find() || !second.find()) {
      return false;
    }
    byte[] from = Base64.getUrlDecoder().decode(first.group(1));
    byte[] to = Base64.getUrlDecoder().decode(second.group(1));
    int difference = Arrays.mismatch(from, to);
    return difference >= SHARD_END && (difference < SEQUENCE_END || from.length == DELAYED_LENGTH);
  }
}
