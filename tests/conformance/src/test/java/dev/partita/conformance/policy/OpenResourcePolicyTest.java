package dev.partita.conformance.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Formats;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import dev.partita.server.Node;
import dev.partita.server.NodeConfiguration;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that checks no signatures stores resource policies, but does not enforce them. */
@Tag("slow")
class OpenResourcePolicyTest {
  @Test
  void aPolicySurvivesAKill(@TempDir Path directory) {
    String arn = Account.TABLES + "orders";
    String principal = "'Principal':{'AWS':'arn:aws:iam::" + Account.ID + ":role/anything'}";
    String policy =
        Account.policy(
            Account.deny(
                "*", arn, principal, Account.when("StringNotEquals", "aws:SourceVpc", "v")),
            Account.deny("*", arn, "'Principal':'*'"));
    String member = "'ResourcePolicy':'" + policy.replace("'", "\\'") + "'";
    String target = Account.quoted("{'ResourceArn':'" + arn + "'}");
    String stored;
    try (ServerProcess server = ServerProcess.startPooled(directory, "--auth", "open");
        RawClient client = new RawClient(server.address())) {
      RawClient.Answer created =
          client.post("CreateTable", Account.quoted(Account.creation("orders", "S", member)));
      assertEquals(200, created.status(), created::text);
      RawClient.Answer answer = client.post("GetResourcePolicy", target);
      assertEquals(200, answer.status(), answer::text);
      stored = answer.text();
      server.kill();
    }
    try (ServerProcess server = ServerProcess.startPooled(directory, "--auth", "open");
        RawClient client = new RawClient(server.address())) {
      assertEquals(stored, client.post("GetResourcePolicy", target).text());
      Patience.await(
          "a scan", () -> client.post("Scan", "{\"TableName\":\"orders\"}").status() == 200);
    }
  }

  @Test
  void policiesAreRefusedBeforeFormat5() throws IOException {
    NodeConfiguration older =
        NodeConfiguration.builder().port(0).dataDirectory(null).formats(new Formats(2, 4)).build();
    String refusal =
        "Resource policies need format 5: upgrade all nodes and run partita cluster finalize";
    try (Node node = Node.start(older);
        RawClient client =
            new RawClient(URI.create("http://127.0.0.1:" + node.address().getPort()))) {
      String with = Account.creation("orders", "S", "'ResourcePolicy':'{}'");
      assertEquals(refusal, client.post("CreateTable", Account.quoted(with)).message());
      String without = Account.creation("orders", "S");
      assertEquals(200, client.post("CreateTable", Account.quoted(without)).status());
      String put = "{'ResourceArn':'" + Account.TABLES + "orders','Policy':'{}'}";
      assertEquals(refusal, client.post("PutResourcePolicy", Account.quoted(put)).message());
    }
  }
}
