package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What must hold for a database that was started on a fixture. */
final class FixtureChecks {
  private FixtureChecks() {}

  /** Checks the stored data, then changes it. */
  static void run(Fixture.Extracted fixture, JsonClient client) {
    Instant now = Instant.parse(client.get("status").required("Time").asText());
    assertEquals(0, Duration.between(fixture.time(), now).toHours(), "the clock is set back");
    DatabaseDump dump = new DatabaseDump(client);
    SampleData data = new SampleData(client);
    DatabaseDump.assertPreserved(fixture.dump(), dump.read());

    // Stored tokens make all but the last a replay, which needs the prepared transaction's locks.
    IntStream.rangeClosed(0, SampleData.DEPOSITS).forEach(data::deposit);
    assertEquals(
        Collections.nCopies(SampleData.ACCOUNT_COUNT, Integer.toString(SampleData.DEPOSITS + 1)),
        dump.items("accounts").findValuesAsText("N"));

    int records = fixture.dump().at("/orders/Streams").findValues("eventID").size();
    data.putOrder(2, "returned");
    assertEquals(records + 1, dump.streams("orders").findValues("eventID").size());

    data.createTable("dropped");
    assertEquals(0, dump.items("dropped").size());

    JsonNode orders = fixture.dump().at("/orders/Items");
    int expiring = orders.findValues("expires").size();
    assertTrue(expiring > 0);
    client.post("test-controls/shift-clock", "{'By':'11d'}");
    client.post("test-controls/expire-now", SampleData.ORDERS);
    assertEquals(orders.size() - expiring, dump.items("orders").size());
    dump.assertIndexesConsistent();
  }

  /** Restores the archives of {@link SampleData#archive}. */
  static void restore(JsonClient client) {
    DatabaseDump dump = new DatabaseDump(client);
    SampleData data = new SampleData(client);
    JsonNode arn = client.call("ListBackups", "{}").findValue("BackupArn");
    client.call(
        "RestoreTableFromBackup", "{'BackupArn':%s,'TargetTableName':'backup'}".formatted(arn));
    data.awaitActive("backup");
    assertEquals(
        Collections.nCopies(SampleData.ACCOUNT_COUNT, Integer.toString(SampleData.DEPOSITS)),
        dump.items("backup").findValuesAsText("N"));
    // Deleting the table archives its last changes.
    JsonNode orders = dump.items("orders");
    client.call("DeleteTable", SampleData.ORDERS);
    Supplier<JsonNode> system =
        () -> client.call("ListBackups", "{'BackupType':'SYSTEM'}").findValue("BackupArn");
    Patience.await("the system backup exists", () -> system.get() != null);
    client.call(
        "RestoreTableFromBackup",
        "{'BackupArn':%s,'TargetTableName':'latest'}".formatted(system.get()));
    data.awaitActive("latest");
    assertEquals(orders, dump.items("latest"));
  }
}
