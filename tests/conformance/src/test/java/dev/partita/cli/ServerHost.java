package dev.partita.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.cli.logging.LogProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs one server after another in this JVM, as the lines of standard input request. A server
 * reacts to signals and failures as under {@link PartitaCommand#main}: the process ends. The class
 * is in this package because the entry point is private.
 */
public final class ServerHost {
  /** The request to stop the server. */
  public static final String STOP = "stop";

  /** Printed on both streams once a server has stopped and left nothing behind. */
  public static final String IDLE = "server host is idle";

  /** The exit code of a JVM that does not handle SIGTERM. */
  private static final int TERMINATED = 143;

  private static final String ELECTION_PROPERTY = "partita.test.election-millis";
  private static final Duration THREAD_EXIT_TIMEOUT = Duration.ofSeconds(3);
  private static final long RETAINED_BYTES_MAX = 96 << 20;

  /** Threads of the JDK, Netty, gRPC and Ratis that belong to no server. */
  private static final Pattern SHARED_THREAD =
      Pattern.compile(
          "main|Common-Cleaner|Cleaner-\\d+|Finalizer|Notification Thread|Reference Handler"
              + "|Signal Dispatcher|process reaper.*|ForkJoinPool.*|.*Poller|VirtualThread-.*"
              + "|HttpClient-.*|Keep-Alive-.*|globalEventExecutor-.*|grpc-.*|timer\\d+");

  /** Threads that a stop does not interrupt, and that end when their poll of a queue times out. */
  private static final Pattern EXPIRING_THREAD =
      Pattern.compile("advisor-\\d+|vector-insert-\\d+|.*-LeaderStateImpl");

  private static final PrintWriter OUT = new PrintWriter(System.out, true, UTF_8);
  private static final PrintWriter ERR = new PrintWriter(System.err, true, UTF_8);

  private final CompletableFuture<Runnable> stop = new CompletableFuture<>();
  private final AtomicBoolean isStopRequested = new AtomicBoolean();
  private final Thread command;

  private ServerHost(Map<String, String> environment, List<String> words) {
    StopSignal signal =
        action -> {
          StopSignal.OF_PROCESS.onStop(action);
          stop.complete(action);
        };
    PartitaCommand partita = new PartitaCommand(RunningServer.STARTER, environment, signal);
    command =
        Thread.ofPlatform()
            .name("start")
            .uncaughtExceptionHandler((_, failure) -> fail(failure))
            .start(() -> {
              int exitCode = partita.run(words.toArray(String[]::new), OUT, ERR);
              if (exitCode != 0 || !isStopRequested.get()) {
                System.exit(exitCode);
              }
            });
  }

  /** The line that requests a server. */
  public static String request(
      String electionMillis, Map<String, String> environment, List<String> words) {
    List<String> fields = new ArrayList<>(List.of(electionMillis, "" + environment.size()));
    environment.forEach((name, value) -> fields.addAll(List.of(name, value)));
    return Stream.concat(fields.stream(), words.stream())
        .map(field -> URLEncoder.encode(field, UTF_8))
        .collect(Collectors.joining(" "));
  }

  private static ServerHost start(String request) {
    List<String> fields =
        Stream.of(request.split(" ", -1)).map(field -> URLDecoder.decode(field, UTF_8)).toList();
    System.setProperty(ELECTION_PROPERTY, fields.getFirst());
    int firstWord = 2 + 2 * Integer.parseInt(fields.get(1));
    Map<String, String> environment = new HashMap<>(System.getenv());
    for (int field = 2; field < firstWord; field += 2) {
      environment.put(fields.get(field), fields.get(field + 1));
    }
    return new ServerHost(environment, fields.subList(firstWord, fields.size()));
  }

  private void stop() throws InterruptedException {
    isStopRequested.set(true);
    stop.join().run();
    command.join();
    // The stopped server's handler would swallow a signal to the next one while that starts.
    StopSignal.OF_PROCESS.onStop(() -> System.exit(TERMINATED));
  }

  /** Whether the stopped server has left nothing behind; otherwise prints what. */
  private static boolean isClean() throws InterruptedException {
    long deadline = System.nanoTime() + THREAD_EXIT_TIMEOUT.toNanos();
    for (List<String> left = ownThreads(); !left.isEmpty(); left = ownThreads()) {
      if (System.nanoTime() - deadline > 0) {
        ERR.println("the server left threads: " + left);
        return false;
      }
      Thread.sleep(20);
    }
    System.gc();
    long retained = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    if (retained > RETAINED_BYTES_MAX) {
      ERR.println("the servers left " + retained + " bytes on the heap");
      return false;
    }
    return true;
  }

  private static List<String> ownThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !isExpiring(thread))
        .map(Thread::getName)
        .filter(SHARED_THREAD.asMatchPredicate().negate())
        .toList();
  }

  private static boolean isExpiring(Thread thread) {
    return thread.getState() == Thread.State.TIMED_WAITING
        && EXPIRING_THREAD.matcher(thread.getName()).matches();
  }

  private static void fail(Throwable failure) {
    failure.printStackTrace(ERR);
    Runtime.getRuntime().halt(1);
  }

  /** Serves until standard input ends or a server leaves something behind. */
  public static void main(String[] arguments) {
    LogProvider.install();
    try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String request = in.readLine(); request != null; request = in.readLine()) {
        ServerHost server = start(request);
        if (!STOP.equals(in.readLine())) {
          break;
        }
        server.stop();
        if (!isClean()) {
          break;
        }
        OUT.println(IDLE);
        ERR.println(IDLE);
      }
    } catch (IOException | InterruptedException | RuntimeException failure) {
      fail(failure);
    }
    System.exit(0);
  }
}
