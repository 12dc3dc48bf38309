package dev.partita.cli;

import java.util.concurrent.atomic.AtomicBoolean;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/** Reports when the process should end. */
interface StopSignal {

  /** Calls the action once, when the process should end. */
  void onStop(Runnable action);

  /**
   * SIGTERM and Ctrl-C. A second signal ends the process at once. This is not a shutdown hook for
   * two reasons: hooks of other parts would run while the node is closing, and the JVM would exit
   * with 143 or 130, which service managers treat as a failure. A normal stop should have exit code
   * 0.
   */
  StopSignal OF_PROCESS =
      action -> {
        AtomicBoolean stopping = new AtomicBoolean();
        SignalHandler handler =
            signal -> {
              if (stopping.getAndSet(true)) {
                Runtime.getRuntime().halt(128 + signal.getNumber());
              }
              stop(action);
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
