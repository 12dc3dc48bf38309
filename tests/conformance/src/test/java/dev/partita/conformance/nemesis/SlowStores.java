package dev.partita.conformance.nemesis;

import dev.partita.testing.schedule.Agents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/**
 * Stalls the stores of a node again and again, as a congested disk does. Reads of items and writes
 * stall independently, so a read can return a value that was replaced long ago.
 */
record SlowStores(Path directory) implements Fault {
  static final String NAME = "slow store";

  private static final int READ_MILLIS_MAX = 1_500;
  private static final int WRITE_MILLIS_MAX = 2_000;
  private static final int GAP_MILLIS_MAX = 200;

  /** The option that the JVM of a node needs. */
  String javaOption(int node) throws IOException {
    return Agents.option(StallAgent.class, switches(node).toString(), directory);
  }

  private Path switches(int node) throws IOException {
    return Files.createDirectories(directory.resolve("stalls" + node));
  }

  @Override
  public Cure strike(int node, RandomGenerator random) throws IOException {
    List<Repeater> stalls =
        List.of(
            stall(switches(node).resolve(StallAgent.READ), READ_MILLIS_MAX, random.nextLong()),
            stall(switches(node).resolve(StallAgent.WRITE), WRITE_MILLIS_MAX, random.nextLong()));
    return () -> Repeater.finish(stalls);
  }

  private static Repeater stall(Path file, int millisMax, long seed) {
    Random random = new Random(seed);
    return new Repeater(
        "stalls",
        () -> {
          Files.createFile(file);
          Thread.sleep(random.nextInt(millisMax));
          Files.delete(file);
          Thread.sleep(random.nextInt(GAP_MILLIS_MAX));
        });
  }
}
