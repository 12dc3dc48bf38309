package dev.partita.testing.history.bank;

import dev.partita.testing.comparison.Endpoint;
import dev.partita.testing.generator.Choices;
import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.history.ClientThreads;
import dev.partita.testing.history.TransactionClient;
import dev.partita.testing.history.TransactionOutcome;
import dev.partita.testing.history.bank.BankOperation.Result;
import dev.partita.testing.history.bank.BankOperation.Snapshot;
import dev.partita.testing.history.bank.BankOperation.Transfer;
import dev.partita.testing.reference.Operation.CreateTable;
import dev.partita.testing.reference.Operation.TransactGet;
import dev.partita.testing.reference.Operation.TransactWrite;
import dev.partita.testing.reference.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that concurrently transfer money between the accounts of a bank, read all accounts, and
 * sometimes repeat a completed transfer.
 *
 * <p>The endpoint must send each request only once.
 */
public final class BankWorkload {

  /** High enough for a server that restarts during a transfer. */
  private static final int ATTEMPTS_MAX = 10_000;

  private static final int SNAPSHOT_ATTEMPTS_MAX = 20_000;
  private static final long INITIAL_BALANCE = 50;

  private final Endpoint endpoint;
  private final Accounts accounts;
  private final TransactionClient client;
  private final AtomicLong time = new AtomicLong();
  private final List<BankOperation> history = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean stopped;

  /**
   * @param endpoint the endpoint of the database
   * @param tablePrefix prefix of the table names
   * @param tables how many tables contain the accounts
   * @param accounts the number of accounts, 2 to 100
   */
  public BankWorkload(Endpoint endpoint, String tablePrefix, int tables, int accounts) {
    this.endpoint = endpoint;
    this.accounts = new Accounts(tablePrefix, tables, accounts);
    this.client = new TransactionClient(endpoint, ATTEMPTS_MAX);
  }

  /** Requests the creation of the tables, which may take a moment to become ACTIVE. */
  public List<Reply> createTables() {
    return accounts.tables().stream()
        .map(table -> endpoint.send(new GeneratedOperation(new CreateTable(table), 0)))
        .toList();
  }

  /** Opens all accounts. */
  public void open() {
    accounts
        .openings(INITIAL_BALANCE)
        .forEach(opening -> {
          TransactionOutcome outcome = client.once(opening, 0);
          if (!(outcome instanceof TransactionOutcome.Done)) {
            throw new IllegalStateException("an account cannot be opened: " + outcome);
          }
        });
  }

  /** The balances after {@link #open}. */
  public SortedMap<String, Long> initialBalances() {
    SortedMap<String, Long> balances = new TreeMap<>();
    accounts.names().forEach(account -> balances.put(account, INITIAL_BALANCE));
    return balances;
  }

  /**
   * Runs the clients until they end and reads all accounts once more. Returns the history of all
   * runs so far.
   *
   * @throws IllegalStateException if a client got an invalid response, or the deadline passed
   */
  public List<BankOperation> run(
      int clients, int operationsPerClient, long seed, Duration deadline) {
    List<Runnable> all = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      Client one = new Client(new Choices(seed + i));
      all.add(() -> one.run(operationsPerClient));
    }
    ClientThreads.run(all, deadline);
    look(seed);
    return List.copyOf(history);
  }

  /** Reads all accounts; repeats that if it was cancelled. */
  private void look(long style) {
    List<TransactGet> gets = accounts.looks();
    for (int attempt = 0; attempt < SNAPSHOT_ATTEMPTS_MAX; attempt++) {
      long start = time.incrementAndGet();
      TransactionOutcome outcome = client.read(gets, style);
      long end = time.incrementAndGet();
      if (outcome instanceof TransactionOutcome.Done done) {
        history.add(new Snapshot(start, end, accounts.balances(done.reply())));
        return;
      }
      ClientThreads.pause(2);
    }
    throw new IllegalStateException("the accounts cannot be looked at");
  }

  /** Lets the clients end after their present operations. */
  public void stop() {
    stopped = true;
  }

  /** A completed transfer. */
  private record Past(List<TransactWrite> writes, String token, long style) {}

  /** A client, which sends one operation after the other. */
  private final class Client {

    private final Choices choices;
    private Optional<Past> past = Optional.empty();

    Client(Choices choices) {
      this.choices = choices;
    }

    void run(int operations) {
      for (int i = 0; i < operations && !stopped; i++) {
        int kind = choices.below(20);
        if (kind < 12) {
          transfer();
        } else if (kind < 18 || past.isEmpty()) {
          look(choices.seed());
        } else {
          repeat(past.get());
        }
      }
    }

    private void transfer() {
      SortedMap<String, Long> changes = changes();
      List<TransactWrite> writes = new ArrayList<>(accounts.transfer(changes));
      if (choices.percent(20)) {
        accounts.check(choices.oneOf(accounts.names()), changes).ifPresent(writes::add);
      }
      writes = choices.shuffled(writes);
      String token = UUID.randomUUID().toString();
      long style = choices.seed();
      long start = time.incrementAndGet();
      TransactionOutcome outcome = client.write(writes, token, style);
      long end = time.incrementAndGet();
      Result result =
          switch (outcome) {
            case TransactionOutcome.Done done -> Result.DONE;
            case TransactionOutcome.Cancelled cancelled -> Result.REFUSED;
            case TransactionOutcome.Unknown unknown -> Result.UNKNOWN;
          };
      history.add(new Transfer(start, end, changes, result));
      if (result == Result.DONE) {
        past = Optional.of(new Past(writes, token, style));
      }
    }

    /** A transfer from one account to one or two others. */
    private SortedMap<String, Long> changes() {
      List<String> names = choices.shuffled(accounts.names());
      SortedMap<String, Long> changes = new TreeMap<>();
      int receivers = names.size() > 2 && choices.percent(25) ? 2 : 1;
      long given = 0;
      for (int i = 1; i <= receivers; i++) {
        long amount = 1L + choices.below(20);
        changes.put(names.get(i), amount);
        given += amount;
      }
      changes.put(names.getFirst(), -given);
      return changes;
    }

    /** Repeats a transfer. It must get the same response as before and change nothing. */
    private void repeat(Past done) {
      TransactionOutcome outcome = client.write(done.writes(), done.token(), done.style());
      if (outcome instanceof TransactionOutcome.Cancelled) {
        throw new IllegalStateException("a transfer that was done is done again: " + outcome);
      }
    }
  }
}
