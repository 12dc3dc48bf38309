package dev.partita.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.cli.logging.LogProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The child process of the test packages. Each line of standard input holds URL-encoded arguments
 * of {@code partita start}, and replaces the running server; the parent sends the next line only
 * after {@code ready}. The process exits when a start fails or the input ends, which also happens
 * when the parent is killed.
 */
public final class SupervisedServer {
  private static final int START_SECONDS_MAX = 60;

  private final PrintWriter out = new PrintWriter(System.out, true, UTF_8);

  /** Stops the latest server; incomplete while that starts. */
  private CompletableFuture<Runnable> stop = CompletableFuture.completedFuture(() -> {});

  private SupervisedServer() {}

  /** Serves until standard input ends. */
  public static void main(String[] arguments) throws IOException {
    LogProvider.install();
    Umask.restrict();
    SupervisedServer server = new SupervisedServer();
    try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        server.stop();
        server.start(
            Stream.of(line.split(" ", -1)).map(word -> URLDecoder.decode(word, UTF_8)).toList());
      }
      server.stop();
    } catch (RuntimeException e) {
      server.fail(e);
    }
    System.exit(0);
  }

  private void start(List<String> words) {
    // Tests must not depend on the PARTITA_ variables of the developer's shell.
    CompletableFuture<Runnable> started = new CompletableFuture<>();
    stop = started;
    StopSignal signal = started::complete;
    StartCommand command = new StartCommand(RunningServer.STARTER, Map.of(), signal, out, out);
    Thread.ofPlatform()
        .name("start")
        .uncaughtExceptionHandler((_, failure) -> fail(failure))
        .start(() -> {
          int exitCode = command.run(words);
          // --help succeeds without a server, and the parent would wait for it.
          if (exitCode != 0 || !started.isDone()) {
            System.exit(exitCode);
          }
        });
  }

  /** Waits for a start in progress: an exit during it could leave the temporary directory. */
  private void stop() {
    stop.orTimeout(START_SECONDS_MAX, TimeUnit.SECONDS).join().run();
  }

  private void fail(Throwable failure) {
    failure.printStackTrace(out);
    out.flush();
    System.exit(1);
  }
}
