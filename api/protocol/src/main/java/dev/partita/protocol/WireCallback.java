package dev.partita.protocol;

import dev.partita.base.Internal;
import dev.partita.protocol.json.MemoryBudget;

/** Receives the response to a {@link WireRequest}. Called once, on any thread. */
public interface WireCallback extends MemoryBudget {

  /** Sets the response. */
  void respond(WireResponseSource source);

  /** Whether the client no longer waits for the response. May be called by any thread. */
  default boolean isAbandoned() {
    return false;
  }

  /** Reserves memory for a parsed request beyond the length of its body, or for a response. */
  @Override
  default boolean charge(long bytes) {
    return true;
  }

  /** Runs the request's next stage on the calling thread: at once, or with those of others. */
  @Internal
  default void proceed(Runnable stage) {
    stage.run();
  }

  /** Where a request comes from. */
  enum Source {
    CLIENT,
    CONSOLE,
    DAX
  }

  /** Only observers ask for it. */
  default Source source() {
    return Source.CLIENT;
  }
}
