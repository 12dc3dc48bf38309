package dev.partita.peer;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lines for the operator. What goes on failing is said once, until it has worked again in between.
 */
final class Notices {
  private static final int KEPT_MAX = 1_000;

  private final Consumer<String> log;
  private final Set<String> said = new LinkedHashSet<>();

  Notices(Consumer<String> log) {
    this.log = log;
  }

  /** Logs {@code subject} and {@code text}, unless both have been logged already. */
  synchronized void say(String subject, String text) {
    if (said.add(subject + text)) {
      if (said.size() > KEPT_MAX) {
        Iterator<String> oldest = said.iterator();
        oldest.next();
        oldest.remove();
      }
      log.accept(subject + text);
    }
  }

  /** All is well with {@code subject}: what was said of it would be news again. */
  synchronized void settled(String subject) {
    said.removeIf(line -> line.startsWith(subject));
  }
}
