package dev.partita.testing.generator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Makes random choices from a seed. */
public final class Choices {

  private final Random random;

  /** The same seed always gives the same choices. */
  public Choices(long seed) {
    this.random = new Random(seed);
  }

  /** Returns a number from 0 to bound - 1. */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  /** Returns a number from low to high, inclusive. */
  int between(int low, int high) {
    return low + random.nextInt(high - low + 1);
  }

  /** Returns true with this probability, in percent. */
  public boolean percent(int percent) {
    return random.nextInt(100) < percent;
  }

  /** Returns true with this probability, in permille. */
  boolean permille(int permille) {
    return random.nextInt(1000) < permille;
  }

  /** Returns a new seed. */
  public long seed() {
    return random.nextLong();
  }

  /** Returns one of the candidates. */
  public <T> T oneOf(List<T> candidates) {
    return candidates.get(random.nextInt(candidates.size()));
  }

  /** Returns the list in random order. */
  public <T> List<T> shuffled(List<T> list) {
    List<T> shuffled = new ArrayList<>(list);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }
}
