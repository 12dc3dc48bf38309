package dev.partita.monitoring.documents;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the failure of one stored record from affecting others, and logs it once. Thread-safe. */
public final class RecordFailures {
  private static final Logger LOGGER = LoggerFactory.getLogger(RecordFailures.class);
  private static final int REMEMBERED_MAX = 1_000;
  private static final int MESSAGE_LENGTH_MAX = 500;

  private final Set<String> failing = ConcurrentHashMap.newKeySet();

  /**
   * Runs the evaluation of the record {@code name}, and logs its failure instead of throwing it.
   */
  public void isolate(String name, Runnable evaluation) {
    try {
      evaluation.run();
      failing.remove(name);
    } catch (RuntimeException failure) {
      add(name, failure);
    }
  }

  void add(String name, RuntimeException failure) {
    if (failing.size() >= REMEMBERED_MAX) {
      failing.clear();
    }
    if (failing.add(name)) {
      LOGGER.warn("failed to evaluate {}: {}", name, message(failure));
    }
  }

  /** The message of a failure, shortened because it may quote the record. */
  public static String message(RuntimeException failure) {
    String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    return message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
  }
}
