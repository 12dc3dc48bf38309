package dev.partita.conformance.storm;

import java.io.IOException;

/** One way to overload a server. */
@FunctionalInterface
interface Attack {
  /** The name in the report. */
  default String name() {
    return "none";
  }

  /**
   * Attacks once. The storm repeats this until its time is over, and then closes open connections.
   *
   * @throws IOException if the server closes the connection, which it may do
   */
  void strike(Connections connections) throws IOException, InterruptedException;
}
