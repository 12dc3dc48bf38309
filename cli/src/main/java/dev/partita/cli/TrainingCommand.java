package dev.partita.cli;

import dev.partita.server.NodeConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code partita train DIR}: a typical run, which the JVM records to create its ahead-of-time
 * cache. Starts a server, sends requests like an SDK, and stops it. Called by {@code
 * bin/partita-train}.
 */
@Command(
    name = "train",
    hidden = true,
    description = "Runs a typical workload for the" + " ahead-of-time cache.")
final class TrainingCommand implements Callable<Integer> {
  private static final int ROUNDS = 150;

  private final NodeStarter starter;
  private final CompletableFuture<InetSocketAddress> address = new CompletableFuture<>();
  private Optional<Exception> failure = Optional.empty();

  @Spec private @Nullable CommandSpec spec;

  @Parameters(index = "0", paramLabel = "DIR", description = "For data; must be empty.")
  private Path directory = Path.of("");

  @Option(names = "--cluster", description = "Runs three nodes instead of a single server.")
  private boolean isCluster;

  TrainingCommand(NodeStarter starter) {
    this.starter = starter;
  }

  @Override
  public Integer call() {
    CommandSpec command = Objects.requireNonNull(spec, "not parsed");
    PrintWriter err = command.commandLine().getErr();
    if (isCluster) {
      return new TrainingCluster(starter, directory, err).run();
    }
    PartitaCommand start = new PartitaCommand(this::started, Map.of(), this::stopAfterRequests);
    String[] arguments = {"start", "--port", "0", "--data", directory.toString()};
    int exitCode = start.run(arguments, new PrintWriter(Writer.nullWriter()), err);
    failure.ifPresent(exception -> err.println("partita train: " + exception));
    return failure.isPresent() ? 1 : exitCode;
  }

  private NodeStarter.RunningNode started(
      NodeConfiguration configuration, BooleanSupplier isInitialized) throws IOException {
    NodeStarter.RunningNode node = starter.start(configuration, isInitialized);
    address.complete(node.address());
    return node;
  }

  private void stopAfterRequests(Runnable stop) {
    Thread.ofPlatform()
        .name("training")
        .start(() -> {
          try (TrainingClient client = new TrainingClient(address.join())) {
            client.createTable();
            client.use(ROUNDS);
            client.deleteTable();
          } catch (IOException e) {
            failure = Optional.of(e);
          } finally {
            stop.run();
          }
        });
  }
}
