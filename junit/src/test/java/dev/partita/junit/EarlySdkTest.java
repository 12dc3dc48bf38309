package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.junit.redirect.Sdk2Hook;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.InterceptorContext;
import software.amazon.awssdk.http.SdkHttpFullRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ListTablesRequest;

/** Imitates SDK 2.1, which lacks defaults modes and attributes for the endpoint and operation. */
class EarlySdkTest {
  @BeforeAll
  static void useUnbundledServer() {
    ServerClassPath.use();
  }

  /** Where the hook would send a request for this URL. */
  private static URI destination(URI url) {
    ExecutionAttributes attributes = new ExecutionAttributes();
    InterceptorContext context =
        InterceptorContext.builder()
            .request(ListTablesRequest.builder().build())
            .httpRequest(SdkHttpFullRequest.builder().method(SdkHttpMethod.POST).uri(url).build())
            .build();
    Sdk2Hook hook = new Sdk2Hook();
    hook.beforeExecution(context, attributes);
    hook.modifyRequest(context, attributes);
    return hook.modifyHttpRequest(context, attributes).getUri();
  }

  /** Defines a copy of {@link SdkClients} that cannot link to DefaultsMode. */
  private static final class WithoutDefaultsMode extends ClassLoader {
    WithoutDefaultsMode() {
      super(SdkClients.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.endsWith(".DefaultsMode")) {
        throw new ClassNotFoundException(name);
      }
      return super.loadClass(name, resolve);
    }

    Class<?> sdkClients() throws IOException {
      try (InputStream file = SdkClients.class.getResourceAsStream("SdkClients.class")) {
        byte[] bytes = file.readAllBytes();
        return defineClass(SdkClients.class.getName(), bytes, 0, bytes.length);
      }
    }
  }

  @Nested
  @PartitaWorker(init = "src/test/resources/orders")
  class InAnAnnotatedClass {
    private static URI ofSetUp;

    /** The hook looks at the operation only outside tests. */
    @BeforeAll
    static void setUp() {
      ofSetUp = destination(URI.create("http://localhost:8000/"));
    }

    @Test
    void aClientIsInjected(Partita partita) throws Exception {
      Class<?> clients = new WithoutDefaultsMode().sdkClients();
      Method create = clients.getDeclaredMethod("create", Class.class, Partita.class);
      create.setAccessible(true);
      try (var client = (DynamoDbClient) create.invoke(null, DynamoDbClient.class, partita)) {
        assertEquals(List.of("Orders"), client.listTables().tableNames());
      }
    }

    @Test
    void theUrlOfTheRequestDecides(Partita partita) {
      URI worker = partita.endpoint().resolve("/account/" + partita.accessKeyId());
      assertEquals(worker, ofSetUp);
      assertEquals(worker, destination(URI.create("https://dynamodb.eu-west-1.amazonaws.com/")));
      URI fork = partita.endpoint().resolve("/account/123456789012");
      assertEquals(fork, destination(fork));
    }
  }
}
