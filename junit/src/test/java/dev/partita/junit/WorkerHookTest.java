package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.amazonaws.Request;
import com.amazonaws.auth.AWSStaticCredentialsProvider;
import com.amazonaws.auth.BasicAWSCredentials;
import com.amazonaws.client.builder.AwsClientBuilder.EndpointConfiguration;
import com.amazonaws.handlers.RequestHandler2;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDB;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDBAsync;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDBAsyncClientBuilder;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDBClientBuilder;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDBStreamsClientBuilder;
import com.amazonaws.services.dynamodbv2.model.ListStreamsRequest;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.async.AsyncExecuteRequest;
import software.amazon.awssdk.http.async.SdkAsyncHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;
import software.amazon.awssdk.services.kinesis.KinesisClient;

/** Clients whose code names a decoy, which stands for an emulator or AWS. */
@ResourceLock("dev.partita.junit.worker")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class WorkerHookTest {
  private static final List<String> ORDERS = List.of("Orders");
  private static final AtomicInteger CALLS = new AtomicInteger();
  private static HttpServer server;
  private static URI decoy;
  private static DynamoDbClient early;
  private static DynamoDbClient adopted;

  @BeforeAll
  static void startDecoy() throws IOException {
    ServerClassPath.use();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          CALLS.incrementAndGet();
          exchange.getRequestBody().readAllBytes();
          byte[] body =
              exchange.getRequestHeaders().getFirst("Content-Type").contains("cbor")
                  ? new byte[] {(byte) 0xa0}
                  : "{}".getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    decoy = URI.create("http://localhost:" + server.getAddress().getPort());
    early = client(decoy, "dummy");
  }

  @AfterAll
  static void stopDecoy() {
    server.stop(0);
  }

  @BeforeEach
  void forgetCalls() {
    CALLS.set(0);
  }

  private static <B extends AwsClientBuilder<B, ?>> B at(B builder, URI endpoint, String key) {
    return builder
        .endpointOverride(endpoint)
        .region(Region.EU_WEST_1)
        .credentialsProvider(() -> AwsBasicCredentials.create(key, "secret"));
  }

  private static DynamoDbClient client(URI endpoint, String key) {
    return at(DynamoDbClient.builder(), endpoint, key).build();
  }

  private static <B extends com.amazonaws.client.builder.AwsClientBuilder<B, ?>> B oldAt(
      B builder, URI endpoint, String key) {
    return builder
        .withEndpointConfiguration(new EndpointConfiguration(endpoint.toString(), "eu-west-1"))
        .withCredentials(new AWSStaticCredentialsProvider(new BasicAWSCredentials(key, "secret")));
  }

  private static AmazonDynamoDB oldClient(URI endpoint, String key) {
    return oldAt(AmazonDynamoDBClientBuilder.standard(), endpoint, key).build();
  }

  /** The number of orders that each version of the SDK finds. */
  private static List<Integer> counts(URI endpoint, String key) {
    return List.of(
        client(endpoint, key).scan(scan -> scan.tableName("Orders")).count(),
        oldClient(endpoint, key).scan("Orders", List.of("id")).getCount());
  }

  private static void addOrder(DynamoDbClient client) {
    client.putItem(put -> put.tableName("Orders").item(Map.of("id", AttributeValue.fromS("o-2"))));
  }

  /** The request of an asynchronous client, which is not sent. */
  private static SdkHttpRequest asyncRequest(URI endpoint) {
    CompletableFuture<SdkHttpRequest> seen = new CompletableFuture<>();
    SdkAsyncHttpClient recorder =
        new SdkAsyncHttpClient() {
          @Override
          public CompletableFuture<Void> execute(AsyncExecuteRequest request) {
            seen.complete(request.request());
            throw new UnsupportedOperationException("not sent");
          }

          @Override
          public void close() {}
        };
    try (var client =
        at(DynamoDbAsyncClient.builder(), endpoint, "REAL").httpClient(recorder).build()) {
      assertThrows(CompletionException.class, () -> client.listTables().join());
    }
    return seen.getNow(null);
  }

  @Nested
  @Order(1)
  @PartitaWorker(init = "src/test/resources/orders")
  class InAnAnnotatedClass {
    @Test
    void anyEndpointKeyAndRegionReachTheAccount(DynamoDbClient injected, Partita partita) {
      addOrder(injected);
      assertEquals(List.of(2, 2), counts(decoy, "dummy"));
      assertEquals(List.of(2, 2), counts(decoy, "123456789012"));
      assertEquals(List.of(2, 2), counts(partita.endpoint(), "dummy"));
      assertEquals(ORDERS, early.listTables().tableNames());
      adopted = client(decoy, "dummy");
      assertEquals(0, CALLS.get());
    }

    @Test
    void streamsAndOldAsynchronousClientsAreRedirected() throws Exception {
      var streams = at(DynamoDbStreamsClient.builder(), decoy, "dummy").build();
      assertEquals(1, streams.listStreams().streams().size());
      var old = oldAt(AmazonDynamoDBStreamsClientBuilder.standard(), decoy, "dummy").build();
      assertEquals(1, old.listStreams(new ListStreamsRequest()).getStreams().size());
      AmazonDynamoDBAsync async =
          oldAt(AmazonDynamoDBAsyncClientBuilder.standard(), decoy, "dummy").build();
      assertEquals(ORDERS, async.listTablesAsync().get().getTableNames());
      async.shutdown();
      assertEquals(0, CALLS.get());
    }

    @Test
    void anAsynchronousClientLosesItsEndpointAndKey(Partita partita) {
      SdkHttpRequest request = asyncRequest(decoy);
      assertEquals(
          partita.endpoint().resolve("/account/" + partita.accessKeyId()), request.getUri());
      String authorization = request.firstMatchingHeader("Authorization").orElseThrow();
      assertTrue(authorization.contains("Credential=" + partita.accessKeyId()), authorization);
    }

    @Test
    void anOldClientWithABareHostNeedsNoKeyInTheShell() {
      var host = new EndpointConfiguration(decoy.getAuthority(), "eu-west-3");
      var old = AmazonDynamoDBClientBuilder.standard().withEndpointConfiguration(host).build();
      assertEquals(ORDERS, old.listTables().getTableNames());
    }

    @Test
    void aProfileNeedNotExist() {
      var builder = at(DynamoDbClient.builder(), decoy, "unused");
      builder.credentialsProvider(ProfileCredentialsProvider.create("work"));
      assertEquals(ORDERS, builder.build().listTables().tableNames());
    }

    @Test
    void aForkIsReachedWithItsKey(DynamoDbClient injected, Partita partita) {
      String fork = "123456789013";
      AdminApi.send(partita.endpoint(), "POST", "accounts/fork?Account=" + fork, "to fork");
      addOrder(injected);
      assertEquals(List.of(1, 1), counts(partita.endpoint(), fork));
      AdminApi.send(partita.endpoint(), "POST", "accounts/drop?Account=" + fork, "to drop");
    }

    @RepeatedTest(2)
    @PartitaAccount(init = "src/test/resources/orders")
    void anotherServerOfTheExtensionIsReached(DynamoDbClient injected, Partita partita) {
      addOrder(injected);
      assertEquals(List.of(2, 2), counts(partita.endpoint(), partita.accessKeyId()));
      assertEquals(List.of(1, 1), counts(decoy, "dummy"));
      // The second repetition does not find it.
      addOrder(client(decoy, "dummy"));
    }

    @Test
    void otherServicesAreUntouched() {
      at(KinesisClient.builder(), decoy, "dummy").build().listStreams();
      assertEquals(1, CALLS.get());
    }

    @Test
    void aTestCanExemptItsMock() {
      System.setProperty("partita.direct", "localhost:1, " + decoy.getAuthority());
      try {
        client(decoy, "dummy").listTables();
        oldClient(decoy, "dummy").listTables();
      } finally {
        System.clearProperty("partita.direct");
      }
      assertEquals(2, CALLS.get());
    }

    @Test
    void anotherInterceptorCannotDivertARequest() {
      ExecutionInterceptor diverter =
          new ExecutionInterceptor() {
            @Override
            public SdkHttpRequest modifyHttpRequest(
                Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
              return context.httpRequest().toBuilder().port(decoy.getPort()).build();
            }
          };
      var builder = at(DynamoDbClient.builder(), decoy, "dummy");
      builder.overrideConfiguration(c -> c.addExecutionInterceptor(diverter));
      String message = assertThrows(RuntimeException.class, builder.build()::listTables).toString();
      assertTrue(message.contains("refused a DynamoDB request"), message);

      var old = oldAt(AmazonDynamoDBClientBuilder.standard(), decoy, "dummy");
      old.withRequestHandlers(
          new RequestHandler2() {
            @Override
            public void beforeRequest(Request<?> request) {
              request.setEndpoint(decoy);
            }
          });
      // The client's own handlers run before the hook.
      assertEquals(ORDERS, old.build().listTables().getTableNames());
      assertEquals(0, CALLS.get());
    }
  }

  @Nested
  @Order(2)
  class InALaterClassWithoutTheAnnotation {
    @Test
    void aClientOfItsOwnEmulatorIsLeftAlone() {
      client(decoy, "dummy").listTables();
      oldClient(decoy, "dummy").listTables();
      assertEquals(2, CALLS.get());
    }

    @Test
    void theClientsOfTheAnnotatedClassStayWithTheWorker() {
      assertEquals(ORDERS, adopted.listTables().tableNames());
      assertEquals(ORDERS, early.listTables().tableNames());
      assertEquals(0, CALLS.get());
    }

    @Test
    void awsIsNotAddressed() {
      URI aws = URI.create("https://dynamodb.eu-west-1.amazonaws.com");
      assertEquals("127.0.0.1", asyncRequest(aws).host());
    }
  }

  static final class AddsAnOrder implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
      addOrder(client(decoy, "dummy"));
    }
  }

  @Nested
  @Order(3)
  @ExtendWith(AddsAnOrder.class)
  @PartitaWorker(init = "src/test/resources/orders")
  class AfterAnotherExtension {
    @RepeatedTest(2)
    void itsSetUpIsRedirectedAndKept() {
      assertEquals(List.of(2, 2), counts(decoy, "dummy"));
    }
  }
}
