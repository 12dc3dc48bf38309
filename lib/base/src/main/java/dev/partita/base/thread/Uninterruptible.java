package dev.partita.base.thread;

/** Waits that an interrupt does not end. The caller's interrupt status is preserved. */
public final class Uninterruptible {
  private Uninterruptible() {}

  /** Waits until a thread has ended. */
  public static void join(Thread thread) {
    boolean isInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException _) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
