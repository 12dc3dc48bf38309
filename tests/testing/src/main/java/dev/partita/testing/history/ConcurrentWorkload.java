package dev.partita.testing.history;

import dev.partita.testing.comparison.Endpoint;
import dev.partita.testing.comparison.EndpointUnavailableException;
import dev.partita.testing.generator.Choices;
import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.reference.Operation.CreateTable;
import dev.partita.testing.reference.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that concurrently use a few items, and the history of their operations. After some
 * hundreds of operations, a new item takes the place of an old one: a long history of one item with
 * many unknown outcomes would take too long to check.
 *
 * <p>The endpoints must send each request only once: after an unknown outcome, a repetition could
 * take effect a second time.
 */
public final class ConcurrentWorkload {

  private static final int USES_MAX = 300;

  /** An unknown outcome counts as this many uses. */
  private static final int UNKNOWN_USES = 30;

  private final List<Endpoint> endpoints;
  private final String table;
  private final int items;
  private final AtomicLong time = new AtomicLong();
  private final List<RecordedOperation> history = Collections.synchronizedList(new ArrayList<>());
  private final AtomicIntegerArray uses;
  private volatile boolean stopped;

  /**
   * @param endpoints one or more endpoints of the same database; clients choose one at random
   * @param table the table's name; the items must not exist
   * @param items how many items the clients share at the same time
   */
  public ConcurrentWorkload(List<Endpoint> endpoints, String table, int items) {
    this.endpoints = List.copyOf(endpoints);
    this.table = table;
    this.items = items;
    this.uses = new AtomicIntegerArray(items);
  }

  /** Requests the creation of the table, which may take a moment to become ACTIVE. */
  public Reply createTable() {
    return endpoints
        .getFirst()
        .send(new GeneratedOperation(new CreateTable(ItemRegister.table(table)), 0));
  }

  /**
   * Runs the clients until they end. Returns the history of all runs so far.
   *
   * @throws IllegalStateException if a client got an invalid response, or the deadline passed
   */
  public List<RecordedOperation> run(
      int clients, int operationsPerClient, long seed, Duration deadline) {
    List<Runnable> all = new ArrayList<>();
    for (int client = 0; client < clients; client++) {
      Client one = new Client(client, new Choices(seed + client));
      all.add(() -> one.run(operationsPerClient));
    }
    ClientThreads.run(all, deadline);
    return List.copyOf(history);
  }

  /** Lets the clients end after their present operations. */
  public void stop() {
    stopped = true;
  }

  /** A client, which sends one operation after the other. */
  private final class Client {

    private final Choices choices;

    /** Each number is written by only one operation, so that reads show which one they saw. */
    private long nextNumber;

    /** What this client last saw in each item: a good expected value for compare-and-set. */
    private final Map<String, Optional<Long>> seen = new HashMap<>();

    Client(int client, Choices choices) {
      this.choices = choices;
      this.nextNumber = (client + 1) * 1_000_000_000L;
    }

    void run(int operations) {
      for (int i = 0; i < operations && !stopped; i++) {
        int place = choices.below(items);
        String item = "item-" + place + "-" + uses.getAndIncrement(place) / USES_MAX;
        RegisterOperation operation = operation(seen.getOrDefault(item, Optional.empty()));
        GeneratedOperation request = ItemRegister.request(table, item, operation, choices.seed());
        Endpoint endpoint = choices.oneOf(endpoints);
        long start = time.incrementAndGet();
        Optional<Outcome> outcome = send(endpoint, request);
        long end = time.incrementAndGet();
        if (outcome.isPresent()) {
          if (outcome.get() instanceof Outcome.Unknown) {
            uses.addAndGet(place, UNKNOWN_USES);
          }
          history.add(new RecordedOperation(item, start, end, operation, outcome.get()));
          remember(item, operation, outcome.get());
        }
      }
    }

    private static Optional<Outcome> send(Endpoint endpoint, GeneratedOperation request) {
      try {
        return ItemRegister.outcome(endpoint.send(request));
      } catch (EndpointUnavailableException unknown) {
        return Optional.of(new Outcome.Unknown());
      }
    }

    private void remember(String item, RegisterOperation operation, Outcome outcome) {
      switch (outcome) {
        case Outcome.Unknown unknown -> {}
        case Outcome.Refused refused -> seen.put(item, refused.seen());
        case Outcome.Done done ->
            seen.put(
                item,
                switch (operation) {
                  case RegisterOperation.Read read -> done.answer();
                  case RegisterOperation.Add add -> done.answer();
                  case RegisterOperation.Write write -> Optional.of(write.number());
                  case RegisterOperation.CompareAndSet swap -> Optional.of(swap.number());
                  case RegisterOperation.Delete delete -> Optional.empty();
                });
      }
    }

    private RegisterOperation operation(Optional<Long> guess) {
      return switch (choices.below(20)) {
        case 0 -> new RegisterOperation.Delete();
        case 1, 2, 3 -> new RegisterOperation.Write(nextNumber += 1_000);
        case 4, 5, 6, 7, 8 -> new RegisterOperation.CompareAndSet(guess, nextNumber += 1_000);
        case 9, 10, 11 -> new RegisterOperation.Add(1 + choices.below(9));
        default -> new RegisterOperation.Read();
      };
    }
  }
}
