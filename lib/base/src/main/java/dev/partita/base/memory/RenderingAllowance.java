package dev.partita.base.memory;

/** The heap that a server reserves to render a response, and that the renderer need not charge. */
public final class RenderingAllowance {
  /** The text is written in chunks, which are then joined. */
  private static final int COPIES = 2;

  /** For text that is longer than its items. */
  private static final long SLACK_BYTES = 8 << 20;

  private RenderingAllowance() {}

  /** The allowance for a response that retains {@code responseBytes} before rendering. */
  public static long bytes(long responseBytes) {
    return SLACK_BYTES + COPIES * responseBytes;
  }
}
