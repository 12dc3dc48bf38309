package dev.partita.cli;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/** Reports when the process should end. */
interface StopSignal {

  /** Calls the action once, when the process should end. */
  void onStop(Runnable action);

  /**
   * SIGTERM and Ctrl-C. A second signal ends the process at once, except within a second of the
   * first: wrappers such as npm forward signals that this process has also received. This is not a
   * shutdown hook for two reasons: hooks of other parts would run while the node is closing, and
   * the JVM would exit with 143 or 130, which service managers treat as a failure. A normal stop
   * should have exit code 0.
   */
  StopSignal OF_PROCESS =
      action -> {
        AtomicReference<@Nullable Long> firstNanos = new AtomicReference<>();
        SignalHandler handler =
            signal -> {
              long now = System.nanoTime();
              Long first = firstNanos.compareAndExchange(null, now);
              if (first == null) {
                stop(action);
              } else if (now - first > TimeUnit.SECONDS.toNanos(1)) {
                Runtime.getRuntime().halt(128 + signal.getNumber());
              }
            };
        handle("TERM", handler);
        handle("INT", handler);
      };

  private static void handle(String name, SignalHandler handler) {
    Signal.handle(new Signal(name), handler);
  }

  private static void stop(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      System.err.println("partita: failed to stop: " + e);
      Runtime.getRuntime().halt(1);
    }
  }
}
