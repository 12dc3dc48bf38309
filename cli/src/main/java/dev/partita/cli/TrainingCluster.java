package dev.partita.cli;

import dev.partita.server.NodeConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A training run of three nodes in one process: bootstrap, load, and a rolling restart. */
final class TrainingCluster {
  private static final int NODES = 3;
  private static final int CLIENTS = 6;
  private static final int ROUNDS = 40;
  private static final int ATTEMPTS_MAX = 100;
  private static final long RETRY_MILLIS = 100;
  private static final long WAIT_SECONDS_MAX = 120;

  private final NodeStarter starter;
  private final Path directory;
  private final PrintWriter err;
  private final List<Server> nodes = new ArrayList<>();
  private String members = "";

  /** A node that {@code partita start} runs on a thread of its own. */
  private final class Server {
    final CompletableFuture<InetSocketAddress> address = new CompletableFuture<>();
    final CompletableFuture<Runnable> stop = new CompletableFuture<>();
    final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

    Server(int number) {
      Map<String, String> environment =
          Map.of(
              "PARTITA_CLUSTER",
              "training",
              "PARTITA_NODE",
              "n" + number,
              "PARTITA_NODES",
              members);
      String[] arguments = {
        "start", "--port", "0", "--data", directory.resolve("n" + number).toString()
      };
      PartitaCommand command = new PartitaCommand(this::started, environment, stop::complete);
      Thread.ofPlatform()
          .daemon()
          .start(() -> {
            exitCode.complete(command.run(arguments, new PrintWriter(Writer.nullWriter()), err));
            address.completeExceptionally(new IOException("a node failed to start"));
          });
    }

    private NodeStarter.RunningNode started(
        NodeConfiguration configuration, BooleanSupplier isInitialized) throws IOException {
      NodeStarter.RunningNode node = starter.start(configuration, isInitialized);
      address.complete(node.address());
      return node;
    }

    void end() {
      await(stop).run();
      if (await(exitCode) != 0) {
        throw new CompletionException(new IOException("a node failed to stop"));
      }
    }
  }

  TrainingCluster(NodeStarter starter, Path directory, PrintWriter err) {
    this.starter = starter;
    this.directory = directory;
    this.err = err;
  }

  /** Returns the exit code. */
  int run() {
    try {
      members = freeAddresses();
      IntStream.range(0, NODES).forEach(number -> nodes.add(new Server(number)));
      try (TrainingClient client = new TrainingClient(await(nodes.getFirst().address))) {
        client.createTable();
      }
      for (int number = 0; number < NODES; number++) {
        load();
        nodes.get(number).end();
        nodes.set(number, new Server(number));
      }
      load();
      inParallel(NODES, number -> nodes.get(number).end());
      return 0;
    } catch (IOException | CompletionException failed) {
      err.println("partita train: " + failed);
      return 1;
    }
  }

  /** Each node needs two consecutive ports. */
  private static String freeAddresses() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    List<Integer> ports = new ArrayList<>();
    for (int attempt = 0; ports.size() < NODES; attempt++) {
      // Below the ports that systems give to outgoing connections.
      int port = 20_000 + 2 * ThreadLocalRandom.current().nextInt(5_000);
      try (ServerSocket _ = new ServerSocket(port, 1, loopback);
          ServerSocket _ = new ServerSocket(port + 1, 1, loopback)) {
        if (!ports.contains(port)) {
          ports.add(port);
        }
      } catch (IOException taken) {
        if (attempt > ATTEMPTS_MAX) {
          throw taken;
        }
      }
    }
    return IntStream.range(0, NODES)
        .mapToObj(number -> "n" + number + "=127.0.0.1:" + ports.get(number))
        .collect(Collectors.joining(","));
  }

  private void load() {
    inParallel(CLIENTS, client -> use(await(nodes.get(client % NODES).address)));
  }

  /** Requests fail until the table is active, and may during an election. */
  private static void use(InetSocketAddress address) {
    for (int attempt = 1; ; attempt++) {
      try (TrainingClient client = new TrainingClient(address)) {
        client.use(ROUNDS);
        return;
      } catch (IOException failed) {
        if (attempt == ATTEMPTS_MAX) {
          throw new CompletionException(failed);
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
      }
    }
  }

  private static void inParallel(int count, IntConsumer work) {
    IntStream.range(0, count)
        .mapToObj(number ->
            CompletableFuture.runAsync(
                () -> work.accept(number), Thread.ofPlatform().daemon()::start))
        .toList()
        .forEach(TrainingCluster::await);
  }

  private static <T extends @Nullable Object> T await(CompletableFuture<T> future) {
    return future.copy().orTimeout(WAIT_SECONDS_MAX, TimeUnit.SECONDS).join();
  }
}
