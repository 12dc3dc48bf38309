package dev.partita.backup.kinesis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class KinesisProducerTest {
  @Test
  void aThrottledCheckIsNoDenial() throws IOException {
    AtomicReference<String> error = new AtomicReference<>("LimitExceededException");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] body = ("{\"__type\":\"" + error + "\"}").getBytes(StandardCharsets.UTF_8);
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(400, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    Properties properties = (Properties) System.getProperties().clone();
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.accessKeyId", "test");
    System.setProperty("aws.secretAccessKey", "test");
    URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    String arn = "arn:aws:kinesis:us-east-1:000000000000:stream/changes";
    try (KinesisProducer producer = new KinesisProducer(endpoint, "us-east-1")) {
      assertThrows(IOException.class, () -> producer.canUse(arn));
      error.set("ResourceNotFoundException");
      assertFalse(producer.canUse(arn));
    } finally {
      System.setProperties(properties);
      server.stop(0);
    }
  }
}
