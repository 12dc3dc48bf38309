package dev.partita.conformance.nemesis;

import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.Signer;
import dev.partita.conformance.nemesis.ClockHistory.Period;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.InvalidRestoreTimeException;
import software.amazon.awssdk.services.dynamodb.model.ResourceInUseException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.TableAlreadyExistsException;
import software.amazon.awssdk.services.dynamodb.model.TableInUseException;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;

/** Restores backups and points in time during faults, and compares each with the {@link Ledger}. */
final class RestoredBackups implements AutoCloseable {
  private static final String TABLE = Ledger.TABLE;

  /** One request may have to outlast several faults in a row. */
  private static final Duration RETRY_MAX = Patience.MAX.multipliedBy(3);

  private final ServerCluster cluster;
  private final ClockHistory clocks;
  private final Ledger ledger = new Ledger();
  private final Map<URI, DynamoDbClient> clients = new ConcurrentHashMap<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private final ExecutorService threads = Executors.newFixedThreadPool(2);
  private final AtomicInteger turn = new AtomicInteger();
  private final Future<Integer> writes;
  private final Future<Integer> rounds;
  private volatile boolean stopped;

  RestoredBackups(ServerCluster cluster, ClockHistory clocks) {
    this.cluster = cluster;
    this.clocks = clocks;
    new Control(cluster).createTable(TABLE, "");
    ledger.append(this::retry);
    retry(sdk ->
        sdk.updateContinuousBackups(r ->
            r.tableName(TABLE)
                .pointInTimeRecoverySpecification(s -> s.pointInTimeRecoveryEnabled(true))));
    // Waits for the archive, so that all later times are within its window.
    retry(sdk -> sdk.describeContinuousBackups(r -> r.tableName(TABLE)));
    writes = threads.submit(this::write);
    rounds = threads.submit(this::run);
  }

  private int write() throws InterruptedException {
    int count = 0;
    for (; !stopped; count++) {
      ledger.append(this::retry);
      Thread.sleep(500);
    }
    return count;
  }

  private int run() throws InterruptedException {
    int round = 0;
    long time = 0;
    for (; round < 3 || !stopped; round++) {
      String target = "copy" + round;
      switch (round % 3) {
        case 0 -> {
          restoreBackup(target);
          time = System.currentTimeMillis();
        }
        case 1 -> restoreLatest(target);
        default ->
            restoreTo(
                target, ThreadLocalRandom.current().nextLong(time, System.currentTimeMillis()));
      }
      delete(target);
      Thread.sleep(stopped ? 1 : 1_000);
    }
    return round;
  }

  private void restoreBackup(String target) {
    long start = System.currentTimeMillis();
    String arn =
        retry(sdk -> sdk.createBackup(r -> r.tableName(TABLE).backupName(target)))
            .backupDetails()
            .backupArn();
    Period period = new Period(start, System.currentTimeMillis());
    restore(
        target, sdk -> sdk.restoreTableFromBackup(r -> r.backupArn(arn).targetTableName(target)));
    check("backup", target, period);
  }

  /** The copy must have every write up to the time that it reports. */
  private void restoreLatest(String target) {
    AtomicLong reported = new AtomicLong();
    restore(
        target,
        sdk ->
            reported.set(
                sdk.restoreTableToPointInTime(r ->
                        r.sourceTableName(TABLE)
                            .targetTableName(target)
                            .useLatestRestorableTime(true))
                    .tableDescription()
                    .restoreSummary()
                    .restoreDateTime()
                    .toEpochMilli()));
    check(
        reported.get() == 0 ? "latest, response lost" : "latest",
        target,
        new Period(clocks.meaning(reported.get()).from(), System.currentTimeMillis()));
  }

  private void restoreTo(String target, long time) {
    try {
      restore(
          target,
          sdk ->
              sdk.restoreTableToPointInTime(r ->
                  r.sourceTableName(TABLE)
                      .targetTableName(target)
                      .restoreDateTime(Instant.ofEpochMilli(time))));
      check("to a time", target, clocks.meaning(time));
    } catch (InvalidRestoreTimeException refused) {
      if (!refused.getMessage().contains("are not dated") || !clocks.mayBeUndated(time)) {
        throw refused;
      }
      counts.merge("refused as undated", 1, Integer::sum);
    }
  }

  /** A restore whose request failed may be rolled back, but an accepted one must complete. */
  private void restore(String target, Consumer<DynamoDbClient> request) {
    retry(sdk -> {
      try {
        request.accept(sdk);
        return true;
      } catch (TableInUseException loading) {
        return null;
      } catch (TableAlreadyExistsException completeOrRolledBack) {
        return ifActive(sdk, target);
      }
    });
    retry(sdk -> ifActive(sdk, target));
  }

  private static @Nullable Boolean ifActive(DynamoDbClient sdk, String table) {
    return sdk.describeTable(r -> r.tableName(table)).table().tableStatus() == TableStatus.ACTIVE
        ? true
        : null;
  }

  private void check(String kind, String target, Period period) {
    Map<String, Integer> items =
        retry(sdk ->
            sdk.scanPaginator(r -> r.tableName(target).consistentRead(true)).items().stream()
                .collect(
                    Collectors.toMap(
                        item -> item.get("p").s(), item -> Integer.valueOf(item.get("n").n()))));
    ledger.check(target + " (" + kind + ")", items, period);
    counts.merge(kind, 1, Integer::sum);
  }

  private void delete(String target) {
    retry(sdk -> {
      try {
        sdk.deleteTable(r -> r.tableName(target));
        return true;
      } catch (ResourceNotFoundException | ResourceInUseException deletedBefore) {
        return true;
      }
    });
  }

  /** Tries the nodes in turn until the call returns a result other than null. */
  private <T> T retry(Function<DynamoDbClient, T> call) {
    long start = System.nanoTime();
    SdkException last = null;
    while (System.nanoTime() - start < RETRY_MAX.toNanos() && !threads.isShutdown()) {
      ServerProcess node = cluster.nodes().get(turn.getAndIncrement() % cluster.nodes().size());
      try {
        T result =
            node.isReady() && node.isAlive()
                ? call.apply(
                    clients.computeIfAbsent(
                        node.address(), address -> SdkClients.of(address, cluster.signer().key())))
                : null;
        if (result != null) {
          return result;
        }
      } catch (TransactionCanceledException | ResourceNotFoundException notYet) {
        last = notYet;
      } catch (SdkException failed) {
        if (failed instanceof AwsServiceException rejected
            && rejected.statusCode() < 500
            && !isTransient(rejected)) {
          throw failed;
        }
        last = failed;
      }
      LockSupport.parkNanos(200_000_000);
    }
    throw new AssertionError("no node completed the request", last);
  }

  /** The latest restorable time lags while uploads fail. */
  private static boolean isTransient(AwsServiceException rejected) {
    return rejected.isThrottlingException()
        || Signer.isSkewed(rejected.getMessage())
        || rejected.getMessage().contains("must be within EarliestRestorableDateTime");
  }

  boolean hasFailed() {
    return writes.state() == Future.State.FAILED || rounds.state() == Future.State.FAILED;
  }

  /** Starts no further round, once each kind of restore has had one. */
  void stop() {
    stopped = true;
  }

  /** Ends the last round, rethrows a failure, and returns a summary. */
  String judge() throws Exception {
    stop();
    int transactions = writes.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    int restores = rounds.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    return "%d restores during %d transactions: %s".formatted(restores, transactions, counts);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    clients.values().forEach(DynamoDbClient::close);
  }
}
