package dev.partita.base;

import java.util.concurrent.ThreadLocalRandom;

/** The source of random numbers; a simulation replaces it to repeat a run. */
@FunctionalInterface
public interface RandomSource {

  /** Returns 64 random bits. Good enough for names, not for secrets. */
  long nextLong();

  /** The random numbers of the JDK. */
  RandomSource SYSTEM = () -> ThreadLocalRandom.current().nextLong();
}
