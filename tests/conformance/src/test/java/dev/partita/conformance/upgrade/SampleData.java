package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The contents of a fixture. Existing fixtures hold the tokens of {@link #deposit} and the items of
 * {@link #putOrder}: add to this class, but do not change these requests.
 */
record SampleData(JsonClient client) {
  static final String ORDERS = "{'TableName':'orders'}";
  static final String ACCOUNTS = "{'TableName':'accounts'}";
  static final int ACCOUNT_COUNT = 8;
  static final int DEPOSITS = 6;

  /** Writes tables with every kind of index, streams, time to live, tags and tokens. */
  void write() {
    createOrders();
    createTable("accounts");
    createTable("dropped");
    client.call("PutItem", "{'TableName':'dropped','Item':{'p':{'S':'gone'}}}");
    client.call("DeleteTable", "{'TableName':'dropped'}");
    createProvisioned();
    IntStream.range(0, 16).forEach(order -> putOrder(order, "placed"));
    client.post("test-controls/roll-shards", ORDERS);
    IntStream.range(8, 24).forEach(order -> putOrder(order, "paid"));
    client.call("DeleteItem", "{'TableName':'orders','Key':{'p':{'S':'c1'},'s':{'N':'1'}}}");
    deposit(0);
    client.call(
        "UpdateTable", "{'TableName':'accounts','StreamSpecification':{'StreamEnabled':false}}");
    awaitActive("accounts");
    IntStream.range(1, DEPOSITS).forEach(this::deposit);
  }

  /** From format 4 on: a backup, and recovery, which archives the writes that follow. */
  void archive() {
    client.call("CreateBackup", "{'TableName':'accounts','BackupName':'nightly'}");
    Patience.await(
        "the backup is stored",
        () -> client.call("ListBackups", "{}").toString().contains("AVAILABLE"));
    client.call(
        "UpdateContinuousBackups",
        "{'TableName':'orders',"
            + "'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
  }

  /** Creates a table with the key {@code p}, a global index on {@code n} and a stream. */
  void createTable(String name) {
    create(
        name,
        """
        'BillingMode':'PAY_PER_REQUEST',
        'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
          {'AttributeName':'n','AttributeType':'N'}],
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
        'GlobalSecondaryIndexes':[{'IndexName':'byNumber','Projection':{'ProjectionType':'ALL'},
          'KeySchema':[{'AttributeName':'n','KeyType':'HASH'}]}],
        'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}
        """);
  }

  /** Its image is long enough for a log entry to refer to it from the change record and index. */
  static String longItemRequest(String table, int number) {
    return "{'TableName':'%s','Item':{'p':{'S':'e%d'},'n':{'N':'%d'},'text':{'S':'%s'}}}"
        .formatted(table, number, number, "long text ".repeat(30));
  }

  private void createOrders() {
    create(
        "orders",
        """
        'BillingMode':'PAY_PER_REQUEST',
        'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
          {'AttributeName':'s','AttributeType':'N'},{'AttributeName':'state','AttributeType':'S'}],
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},
          {'AttributeName':'s','KeyType':'RANGE'}],
        'LocalSecondaryIndexes':[{'IndexName':'local','Projection':{'ProjectionType':'KEYS_ONLY'},
          'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},
            {'AttributeName':'state','KeyType':'RANGE'}]}],
        'GlobalSecondaryIndexes':[{'IndexName':'byState',
          'Projection':{'ProjectionType':'INCLUDE','NonKeyAttributes':['labels','expires']},
          'KeySchema':[{'AttributeName':'state','KeyType':'HASH'},
            {'AttributeName':'s','KeyType':'RANGE'}]}],
        'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'},
        'Tags':[{'Key':'stage','Value':'test'},{'Key':'team','Value':'shop'}]
        """);
    client.call(
        "UpdateTimeToLive",
        """
        {'TableName':'orders','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'expires'}}
        """);
    Patience.await(
        "time to live is enabled",
        () -> client.call("DescribeTimeToLive", ORDERS).toString().contains("ENABLED"));
  }

  private void createProvisioned() {
    create(
        "provisioned",
        """
        'ProvisionedThroughput':{'ReadCapacityUnits':70,'WriteCapacityUnits':50},
        'DeletionProtectionEnabled':true,'TableClass':'STANDARD_INFREQUENT_ACCESS',
        'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'B'}],
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
        'GlobalSecondaryIndexes':[{'IndexName':'copy','Projection':{'ProjectionType':'ALL'},
          'ProvisionedThroughput':{'ReadCapacityUnits':30,'WriteCapacityUnits':20},
          'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}]
        """);
    client.call(
        "PutItem",
        """
        {'TableName':'provisioned','Item':{'p':{'B':'AP8A'},'text':{'S':'größer €'},
          'number':{'N':'-12.5E-20'},'flag':{'BOOL':true},'none':{'NULL':true},
          'list':{'L':[{'M':{'empty':{'S':''}}},{'N':'0'}]},'strings':{'SS':['z','a']},
          'numbers':{'NS':['10','-1','2']},'binaries':{'BS':['/w==','AA==']}}}
        """);
  }

  private void create(String name, String definition) {
    String request = "{'TableName':'%s',%s}".formatted(name, definition);
    Patience.await(
        name + " is created",
        () -> {
          HttpResponse<String> response =
              client.invoke(JsonClient.DYNAMODB + "CreateTable", request);
          // An attempt with an unknown outcome may have created it.
          boolean exists =
              response.statusCode() == 200 || response.body().contains("ResourceInUse");
          assertTrue(exists || JsonClient.isRetryable(response), response.body());
          return exists;
        });
    awaitActive(name);
  }

  /** Waits until a table and its indexes are ACTIVE. */
  void awaitActive(String name) {
    Patience.await(
        name + " is active",
        () -> {
          JsonNode table = client.call("DescribeTable", "{'TableName':'%s'}".formatted(name));
          return table.at("/Table/TableStatus").asText().equals("ACTIVE")
              && table.findValuesAsText("IndexStatus").stream().allMatch("ACTIVE"::equals);
        });
  }

  /** Every fourth order expires ten days after it is written. */
  void putOrder(int order, String state) {
    long second = Instant.now().plus(Duration.ofDays(10)).getEpochSecond();
    String expires = order % 4 == 0 ? ",'expires':{'N':'%d'}".formatted(second) : "";
    client.call(
        "PutItem",
        """
        {'TableName':'orders','Item':{'p':{'S':'c%d'},'s':{'N':'%d'},'state':{'S':'%s'},
          'labels':{'SS':['gift','express']}%s}}
        """
            .formatted(order % 12, order, state, expires));
  }

  /** Adds 1 to every account in one transaction, whose token depends on {@code number}. */
  void deposit(int number) {
    client.call("TransactWriteItems", depositRequest("accounts", number));
  }

  static String depositRequest(String table, int number) {
    String updates =
        IntStream.range(0, ACCOUNT_COUNT)
            .mapToObj(account ->
                """
                {'Update':{'TableName':'%s','Key':{'p':{'S':'a%d'}},
                  'UpdateExpression':'ADD n :n','ExpressionAttributeValues':{':n':{'N':'1'}}}}
                """
                    .formatted(table, (account + number) % ACCOUNT_COUNT))
            .collect(Collectors.joining(","));
    return "{'ClientRequestToken':'%s-%d','TransactItems':[%s]}".formatted(table, number, updates);
  }

  /** Leaves changes that the global indexes have not applied, and an index that is CREATING. */
  void leaveIndexesBehind() {
    client.post("test-controls/delay-indexes", "{'TableName':'orders','Delay':'hold'}");
    IntStream.range(20, 28).forEach(order -> putOrder(order, "shipped"));
    client.call(
        "UpdateTable",
        """
        {'TableName':'orders','AttributeDefinitions':[{'AttributeName':'s','AttributeType':'N'}],
          'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'late',
            'Projection':{'ProjectionType':'KEYS_ONLY'},
            'KeySchema':[{'AttributeName':'s','KeyType':'HASH'}]}}]}
        """);
    Patience.await(
        "the backfill has started",
        () ->
            client.call("DescribeTable", ORDERS).findValuesAsText("Backfilling").contains("true"));
  }

  /** Leaves a deposit prepared and undecided. Its request fails when the server is killed. */
  void leaveTransactionPrepared() {
    client.post("test-controls/hold-transactions", ACCOUNTS);
    var _ = CompletableFuture.runAsync(() -> deposit(DEPOSITS + 1), Thread::startVirtualThread);
    Patience.await(
        "the transaction is prepared",
        () -> client.get("test-controls").required("HeldTransactions").asInt() == 1);
  }

  /** From format 10 on: a vector index that is large enough for a graph. */
  void writeVectors() {
    create(
        "vectors",
        """
        'BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
        'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'N'},
          {'AttributeName':'odd','AttributeType':'N'}],
        'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},'Dimensions':2,
          'SearchSchema':[{'AttributeName':'odd','SearchSchemaElementType':'INLINE_FILTER'}],
          'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'KEYS_ONLY'}}]
        """);
    for (int first = 0; first < 1_100; first += 25) {
      String puts =
          IntStream.range(first, first + 25)
              .mapToObj(id ->
                  "{'PutRequest':{'Item':{'p':{'N':'%d'},'odd':{'N':'%d'},'e':{'L':[{'N':'%d.1'},"
                          .formatted(id, id % 2, id)
                      + "{'N':'-0.3'}]}}}}")
              .collect(Collectors.joining(","));
      JsonNode response =
          client.call("BatchWriteItem", "{'RequestItems':{'vectors':[" + puts + "]}}");
      assertTrue(response.required("UnprocessedItems").isEmpty());
    }
  }
}
