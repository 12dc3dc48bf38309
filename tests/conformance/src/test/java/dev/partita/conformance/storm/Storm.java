package dev.partita.conformance.storm;

import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Runs all attacks one after another on one server, and records their effect. */
final class Storm {
  /** The server's limit on open files: less than the connections of {@link IdleConnections}. */
  static final int OPEN_FILES_MAX = 1_024;

  private static final long POLL_MILLIS = 10;
  private static final double MEBIBYTE = 1 << 20;

  private static final List<Attack> ATTACKS =
      List.of(
          new SlowConditions("UpdateItem", /* leaves= */ true),
          new SlowConditions("UpdateItem", /* leaves= */ false),
          new SlowConditions("Scan", /* leaves= */ true),
          new SlowConditions("Scan", /* leaves= */ false),
          new ManyMaps(),
          new EndlessUploads(),
          new IdleConnections(),
          new LargeSets(),
          new SlowReaders(),
          new LargeItems(StormTables.LISTS, 1),
          new LargeItems(StormTables.LISTS, 10),
          new LargeItems(StormTables.INDEXED, 1));

  /**
   * The result of one attack.
   *
   * @param strikes how often it attacked
   * @param residentBytes the peak memory of the server
   * @param waits of the well-behaved client
   */
  record Result(String attack, int strikes, long residentBytes, Waits waits) {
    static final String HEAD =
        String.format(
            "%-42s %7s %11s %7s %7s %12s %12s",
            "attack", "strikes", "resident", "served", "refused", "p99", "longest");

    String line() {
      return String.format(
          Locale.ROOT,
          "%-42s %7d %8.0f MB %7d %7d %9.1f ms %9.1f ms",
          attack,
          strikes,
          residentBytes / MEBIBYTE,
          waits.answers(),
          waits.refusals(),
          waits.millis(0.99),
          waits.millis(1));
    }
  }

  private final ServerProcess server;
  private final SteadyClient steady;

  private Storm(ServerProcess server, SteadyClient steady) {
    this.server = server;
    this.steady = steady;
  }

  /**
   * Runs every attack for its share of {@code duration}, after a period without attacks for
   * comparison. Ends early if the server ends or no longer serves the well-behaved client.
   *
   * @param names runs only attacks whose names match this pattern
   */
  static List<Result> over(
      ServerProcess server, SteadyClient steady, Duration duration, Pattern names)
      throws InterruptedException {
    List<Attack> attacks =
        ATTACKS.stream().filter(attack -> names.matcher(attack.name()).find()).toList();
    try (RawClient client = new RawClient(server.address())) {
      StormTables.create(client);
    }
    Storm storm = new Storm(server, steady);
    Duration each = duration.dividedBy(attacks.size() + 1);
    steady.take(Patience.MAX);
    System.out.println(Result.HEAD);
    List<Result> results = new ArrayList<>();
    results.add(storm.during(connections -> Thread.sleep(each), each));
    for (Attack attack : attacks) {
      if (server.isAlive() && results.getLast().waits().unservedCount() == 0) {
        results.add(storm.during(attack, each));
      }
    }
    return results;
  }

  private Result during(Attack attack, Duration duration) throws InterruptedException {
    server.forgetResidentPeak();
    AtomicInteger strikes = new AtomicInteger();
    // A virtual thread, because an interrupt then ends any operation on a socket.
    Thread attacker =
        Thread.ofVirtual()
            .start(() -> {
              while (!Thread.currentThread().isInterrupted()) {
                strikeUntilCutOff(attack, strikes);
              }
            });
    long start = System.nanoTime();
    long residentBytes = 0;
    // On a slow machine it takes longer until every attack has run once.
    while (server.isAlive()
        && System.nanoTime() - start < (strikes.get() == 0 ? Patience.MAX : duration).toNanos()) {
      residentBytes = server.residentPeakBytes().orElse(residentBytes);
      Thread.sleep(POLL_MILLIS);
    }
    attacker.interrupt();
    attacker.join();
    Waits waits = steady.take(server.isAlive() ? Patience.MAX : Duration.ZERO);
    residentBytes = server.residentPeakBytes().orElse(residentBytes);
    Result result = new Result(attack.name(), strikes.get(), residentBytes, waits);
    System.out.println(result.line());
    return result;
  }

  private void strikeUntilCutOff(Attack attack, AtomicInteger strikes) {
    try (Connections connections = new Connections(server.address())) {
      while (true) {
        attack.strike(connections);
        strikes.incrementAndGet();
      }
    } catch (IOException cutOff) {
      // The server may close the connection; the attack starts again.
    } catch (InterruptedException over) {
      Thread.currentThread().interrupt();
    }
  }
}
