package dev.partita.backup.archive;

import dev.partita.base.signature.Sha256;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;

/**
 * The object {@code progress/DATABASE.recent}: the difference from one content of the {@link
 * ProgressFile}. Idle archives advance together, so its size does not depend on their number.
 *
 * @param base the hash of that content
 * @param times the new closed time of all entries that have a closed time
 * @param archives the exceptions
 */
record RecentProgress(
    String base, Map<Long, Long> times, Map<String, ProgressFile.Entry> archives) {

  static String hash(byte[] json) {
    return HexFormat.of().formatHex(Sha256.of(json));
  }

  /** The difference between two sets of entries. One that was removed stays as it was. */
  static RecentProgress between(
      String base, Map<String, ProgressFile.Entry> before, Map<String, ProgressFile.Entry> after) {
    Map<Long, Long> times = new HashMap<>();
    before.forEach((id, old) -> {
      ProgressFile.Entry next = after.getOrDefault(id, old);
      if (next.closed() > old.closed() && next.equals(at(old, next.closed()))) {
        times.merge(old.closed(), next.closed(), Math::max);
      }
    });
    Map<String, ProgressFile.Entry> exceptions = new HashMap<>(before);
    exceptions.putAll(after);
    before.forEach((id, old) -> exceptions.remove(id, advance(old, times)));
    return new RecentProgress(base, times, exceptions);
  }

  void applyTo(Map<String, ProgressFile.Entry> entries) {
    entries.replaceAll((_, entry) -> advance(entry, times));
    entries.putAll(archives);
  }

  private static ProgressFile.Entry advance(ProgressFile.Entry entry, Map<Long, Long> times) {
    return at(entry, Objects.requireNonNullElse(times.get(entry.closed()), entry.closed()));
  }

  private static ProgressFile.Entry at(ProgressFile.Entry entry, long closed) {
    return new ProgressFile.Entry(entry.copy(), closed, entry.skews());
  }
}
