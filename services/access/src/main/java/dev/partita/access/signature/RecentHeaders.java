package dev.partita.access.signature;

import org.jspecify.annotations.Nullable;

/**
 * Parsed Authorization headers without their signatures. All day long, the headers of a client
 * differ only in these last 64 characters. Thread-safe: the entries are immutable.
 */
final class RecentHeaders {
  private static final int SIGNATURE_LENGTH = 64;
  private static final String BEFORE_SIGNATURE = "Signature=";
  private static final int LENGTH_MAX = 1_024;
  private static final int SLOTS = 256;

  /** Where SDKs put the last characters of an access key id, which choose the slot. */
  private static final int KEY_FROM = 42;

  private static final int KEY_TO = 48;

  private final @Nullable Entry[] slots = new Entry[SLOTS];

  /** What a header that begins with {@code prefix} means, if {@code expected} is expected. */
  record Entry(String prefix, Scope expected, Credential credential, SignedHeaders signedHeaders) {}

  /** Null unless parsing {@code header} would give the entry, and the rest as its signature. */
  @Nullable Entry find(String header, Scope expected) {
    int start = header.length() - SIGNATURE_LENGTH;
    Entry entry = start < KEY_TO ? null : slots[slot(header)];
    return entry != null
            && entry.prefix.length() == start
            && entry.expected.equals(expected)
            && header.startsWith(entry.prefix)
            && header.indexOf(' ', start) < 0
            && header.indexOf(',', start) < 0
        ? entry
        : null;
  }

  /** Keeps a header that was parsed without an error, if its last parameter is the signature. */
  void add(String header, Scope expected, AuthorizationHeader parsed) {
    int start = header.length() - SIGNATURE_LENGTH;
    int name = start - BEFORE_SIGNATURE.length();
    if (start >= KEY_TO
        && header.length() <= LENGTH_MAX
        && parsed.signature().length() == SIGNATURE_LENGTH
        && header.endsWith(parsed.signature())
        && header.startsWith(BEFORE_SIGNATURE, name)
        && (header.charAt(name - 1) == ' ' || header.charAt(name - 1) == ',')) {
      slots[slot(header)] =
          new Entry(
              header.substring(0, start), expected, parsed.credential(), parsed.signedHeaders());
    }
  }

  private static int slot(String header) {
    int hash = header.length();
    for (int at = KEY_FROM; at < KEY_TO; at++) {
      hash = 31 * hash + header.charAt(at);
    }
    return hash & (SLOTS - 1);
  }
}
