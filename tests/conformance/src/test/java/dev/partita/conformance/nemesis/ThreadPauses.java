package dev.partita.conformance.nemesis;

import dev.partita.testing.schedule.Agents;
import dev.partita.testing.schedule.PauseAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.random.RandomGenerator;

/** Pauses single threads of running nodes, at random points of replication and the engine. */
record ThreadPauses(Path directory) implements Fault {
  static final String NAME = "thread pauses";

  /** The option that the JVM of a node needs. */
  String javaOption(int node) throws IOException {
    return Agents.option(PauseAgent.class, file(node).toString(), directory);
  }

  @Override
  public Cure strike(int node, RandomGenerator random) throws IOException {
    Path seed = Files.writeString(directory.resolve("pause-seed"), "" + random.nextLong());
    Files.move(seed, file(node), StandardCopyOption.ATOMIC_MOVE);
    return Faults.once(() -> {
      try {
        Files.delete(file(node));
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    });
  }

  private Path file(int node) {
    return directory.resolve("thread-pauses" + node);
  }
}
