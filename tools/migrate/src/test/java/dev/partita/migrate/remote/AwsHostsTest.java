package dev.partita.migrate.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.URI;
import org.junit.jupiter.api.Test;

/** Only parses addresses; no request is sent. */
class AwsHostsTest {
  private static String streams(String address) {
    return AwsHosts.streams(URI.create(address)).toString();
  }

  @Test
  void awsServesStreamsOnAnotherHost() {
    assertEquals(
        "https://streams.dynamodb.eu-west-1.amazonaws.com",
        streams("https://dynamodb.eu-west-1.amazonaws.com/"));
    assertEquals(
        "https://streams-dynamodb.us-east-2.api.aws",
        streams("https://dynamodb.us-east-2.api.aws"));
    assertEquals("http://127.0.0.1:8000", streams("http://127.0.0.1:8000"));
    assertEquals(
        "cn-north-1", AwsHosts.region(URI.create("https://dynamodb.cn-north-1.amazonaws.com.cn")));
    assertFalse(AwsHosts.isAws(URI.create("https://dynamodb.eu-west-1.amazonaws.com.example")));
  }
}
