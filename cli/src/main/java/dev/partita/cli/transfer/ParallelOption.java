package dev.partita.cli.transfer;

import picocli.CommandLine.Option;

/** The option for the number of concurrent requests. */
final class ParallelOption {
  private static final int REQUESTS_MAX = 64;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      description = "Concurrent requests, 1 to 64. Default: 4.")
  private int requests = 4;

  /**
   * The given value, or the default.
   *
   * @throws IllegalArgumentException if it is out of range; the message is for the user
   */
  int read() {
    if (requests < 1 || requests > REQUESTS_MAX) {
      throw new IllegalArgumentException("--parallel must be 1 to " + REQUESTS_MAX);
    }
    return requests;
  }
}
