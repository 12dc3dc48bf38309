package dev.partita.conformance;

import dev.partita.testing.comparison.Endpoint;
import dev.partita.testing.comparison.EndpointUnavailableException;
import dev.partita.testing.comparison.HttpEndpoint;
import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.reference.Reply;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/**
 * A server that is killed and restarted on its directory while clients use it. Clients send nothing
 * until it is ready again; each request is sent only once.
 */
final class MortalServer implements Endpoint, AutoCloseable {
  private static final int ANSWERS_PER_LIFE_MAX = 250;

  private final Path data;
  private final String[] options;
  private final AtomicInteger answers = new AtomicInteger();
  private final AtomicInteger lostAnswers = new AtomicInteger();
  private ServerProcess process;
  private volatile CompletableFuture<Endpoint> current = new CompletableFuture<>();

  private MortalServer(Path data, String... options) {
    this.data = data;
    this.options = options;
    this.process = ServerProcess.startPooled(data, options);
    up();
  }

  static MortalServer start(Path data, String... options) {
    return new MortalServer(data, options);
  }

  private void up() {
    current.complete(new HttpEndpoint(process.address(), "key", "secret").once());
  }

  /** Kills the server with SIGKILL and restarts it. */
  void kill() {
    current = new CompletableFuture<>();
    process.kill();
    process = ServerProcess.startPooled(data, options);
    up();
  }

  /**
   * Kills the server after random numbers of responses: at least this many times, and until a
   * request was in flight during a kill. Ends early when the clients do.
   *
   * @return the number of kills
   */
  int killDuring(Future<?> clients, int kills, RandomGenerator random) {
    int done = 0;
    while (done < kills || lostAnswers.get() == 0) {
      int enough = answers.get() + random.nextInt(1, ANSWERS_PER_LIFE_MAX);
      Patience.await("enough answers", () -> answers.get() >= enough || clients.isDone());
      if (clients.isDone()) {
        break;
      }
      kill();
      done++;
    }
    return done;
  }

  /** The number of requests that were in flight during a kill. */
  int lostAnswers() {
    return lostAnswers.get();
  }

  @Override
  public Reply send(GeneratedOperation operation) {
    try {
      Reply reply = current.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS).send(operation);
      answers.incrementAndGet();
      return reply;
    } catch (EndpointUnavailableException lost) {
      lostAnswers.incrementAndGet();
      throw lost;
    } catch (ExecutionException | TimeoutException failed) {
      throw new IllegalStateException("no server", failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public void close() {
    process.close();
  }
}
