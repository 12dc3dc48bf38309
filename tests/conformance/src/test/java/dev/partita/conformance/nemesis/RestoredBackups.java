package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ResourceInUseException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TableAlreadyExistsException;
import software.amazon.awssdk.services.dynamodb.model.TableInUseException;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;

/** Takes backups and restores them, and points in time, while faults are injected. */
final class RestoredBackups implements AutoCloseable {
  private static final String TABLE = "counters";
  private static final int ITEMS = 8;

  private final ServerCluster cluster;
  private final Map<URI, DynamoDbClient> clients = new ConcurrentHashMap<>();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<Integer> rounds;
  private volatile boolean stopped;
  private int turn;
  private int acknowledged;
  private int attempted;

  @SuppressWarnings("unchecked") // The SDK's builders take generic varargs.
  RestoredBackups(ServerCluster cluster) {
    this.cluster = cluster;
    retry(sdk ->
        sdk.createTable(r ->
            r.tableName(TABLE)
                .billingMode(BillingMode.PAY_PER_REQUEST)
                .keySchema(k -> k.attributeName("p").keyType(KeyType.HASH))
                .attributeDefinitions(
                    a -> a.attributeName("p").attributeType(ScalarAttributeType.S))));
    increment();
    retry(sdk ->
        sdk.updateContinuousBackups(r ->
            r.tableName(TABLE)
                .pointInTimeRecoverySpecification(s -> s.pointInTimeRecoveryEnabled(true))));
    rounds = thread.submit(this::run);
  }

  private int run() throws InterruptedException {
    int round = 0;
    do {
      round("copy" + round++);
      Thread.sleep(2_000);
    } while (!stopped);
    return round;
  }

  private void round(String target) {
    increment();
    String arn =
        retry(sdk -> sdk.createBackup(r -> r.tableName(TABLE).backupName(target)))
            .backupDetails()
            .backupArn();
    int least = acknowledged;
    int most = attempted;
    increment();
    check(
        target,
        least,
        most,
        sdk -> sdk.restoreTableFromBackup(r -> r.backupArn(arn).targetTableName(target)));
    check(
        target + "-latest",
        1,
        attempted,
        sdk ->
            sdk.restoreTableToPointInTime(r ->
                r.sourceTableName(TABLE)
                    .targetTableName(target + "-latest")
                    .useLatestRestorableTime(true)));
  }

  /** Adds 1 to every item in one transaction. An attempt without a response may have counted. */
  private void increment() {
    List<TransactWriteItem> updates =
        IntStream.range(0, ITEMS)
            .mapToObj(key ->
                TransactWriteItem.builder()
                    .update(u ->
                        u.tableName(TABLE)
                            .key(Map.of("p", AttributeValue.fromS("k" + key)))
                            .updateExpression("ADD n :one")
                            .expressionAttributeValues(Map.of(":one", AttributeValue.fromN("1"))))
                    .build())
            .toList();
    retry(sdk -> {
      attempted++;
      return sdk.transactWriteItems(r -> r.transactItems(updates));
    });
    acknowledged++;
  }

  private void check(String target, int least, int most, Consumer<DynamoDbClient> restore) {
    // A restore whose request failed may be rolled back, so it is requested until one succeeds.
    List<Integer> values =
        retry(sdk -> {
          try {
            restore.accept(sdk);
            return null;
          } catch (TableInUseException loading) {
            return null;
          } catch (TableAlreadyExistsException exists) {
            return sdk.scan(r -> r.tableName(target).consistentRead(true)).items().stream()
                .map(item -> Integer.parseInt(item.get("n").n()))
                .toList();
          }
        });
    assertEquals(Collections.nCopies(ITEMS, values.getFirst()), values, target);
    assertTrue(
        values.getFirst() >= least && values.getFirst() <= most,
        target + " has " + values + ", expected " + least + " to " + most);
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
    while (System.nanoTime() - start < Patience.MAX.toNanos() && !thread.isShutdown()) {
      ServerProcess node = cluster.nodes().get(turn++ % cluster.nodes().size());
      try {
        T result =
            node.isReady()
                ? call.apply(clients.computeIfAbsent(node.address(), SdkClients::of))
                : null;
        if (result != null) {
          return result;
        }
      } catch (TransactionCanceledException | ResourceNotFoundException notYet) {
        last = notYet;
      } catch (SdkException failed) {
        if (failed instanceof AwsServiceException rejected
            && rejected.statusCode() < 500
            && !rejected.isThrottlingException()) {
          throw failed;
        }
        last = failed;
      }
      LockSupport.parkNanos(200_000_000);
    }
    throw new AssertionError("no node completed the request", last);
  }

  boolean hasFailed() {
    return rounds.state() == Future.State.FAILED;
  }

  /** Ends the last round, rethrows a failure, and returns a summary. */
  String judge() throws Exception {
    stopped = true;
    return "restores checked: " + 2 * rounds.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    thread.shutdownNow();
    clients.values().forEach(DynamoDbClient::close);
  }
}
