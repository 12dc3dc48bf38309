package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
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
}
