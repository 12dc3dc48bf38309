package dev.partita.migrate.control;

/** Where a command's lines go. They may contain users' text. Must be thread-safe. */
public interface Report {
  /** A result. */
  void result(String line);

  /** A line about work in progress. */
  void progress(String line);
}
