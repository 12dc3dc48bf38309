package dev.partita.conformance.endurance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.Record;

/** Each check of the model accepts what is right and rejects what is wrong. */
class ModelTest {
  private static final int KEY = 1;
  private static final int EXPIRING = Model.CYCLE - 1;
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final Instant EXPIRY = NOW.plus(Model.LIFETIME);

  private final Model model = new Model(7);

  private static void assertRejected(String reason, Executable check) {
    String message = assertThrows(AssertionError.class, check).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private Record record(int version, Instant time) {
    return Record.builder()
        .dynamodb(change ->
            change
                .keys(Model.primaryKey(KEY))
                .approximateCreationDateTime(time)
                .oldImage(model.item(KEY, version - 1))
                .newImage(model.item(KEY, version)))
        .build();
  }

  private Record expiry(Instant time) {
    return record(EXPIRING + 1, time).toBuilder().userIdentity(by -> by.type("Service")).build();
  }

  private void write(int versions, int streamed) {
    for (int version = 1; version <= versions; version++) {
      assertEquals(version, model.beginWrite(KEY, NOW));
      if (version <= streamed) {
        model.follow(record(version, NOW));
      }
    }
  }

  @Test
  void aReadMustHaveExactlyTheCurrentItems() {
    write(2, 0);
    Model.Snapshot snapshot = model.snapshot(0, Model.KEYS);
    Map<String, AttributeValue> item = model.item(KEY, 2);
    snapshot.check("read", List.of(item), NOW);
    assertRejected("lacks", () -> snapshot.check("read", List.of(), EXPIRY));
    assertRejected("wrong", () -> snapshot.check("read", List.of(model.item(KEY, 1)), NOW));
    assertRejected("wrong", () -> snapshot.check("read", List.of(item, model.item(2, 1)), NOW));
    assertRejected("repeated", () -> snapshot.check("read", List.of(item, item), NOW));
  }

  @Test
  void anItemMayBeMissingOnlyOnceItHasExpired() {
    write(EXPIRING, 0);
    model.snapshot(KEY, 1).check("read", List.of(), EXPIRY);
    assertRejected("lacks", () -> model.snapshot(KEY, 1).check("read", List.of(), NOW));
  }

  @Test
  void aStaleRowMustHaveBeenWritten() {
    write(2, 0);
    Map<String, AttributeValue> row = new HashMap<>(model.item(KEY, 1));
    model.checkWasWritten(row);
    row.put("d", model.item(KEY, 2).get("d"));
    assertRejected("a row", () -> model.checkWasWritten(row));
    assertRejected("never written", () -> model.checkWasWritten(model.item(KEY, 3)));
  }

  @Test
  void theStreamMustHaveEachChangeOnceAndInOrder() {
    write(3, 1);
    assertRejected("old image", () -> model.follow(record(1, NOW)));
    assertRejected("old image", () -> model.follow(record(3, NOW)));
    Record second = record(2, NOW);
    Record damaged =
        second.toBuilder()
            .dynamodb(second.dynamodb().toBuilder().newImage(model.item(KEY, 3)).build())
            .build();
    assertRejected("new image", () -> model.follow(damaged));
    model.follow(second);
    assertFalse(model.isSettled());
    model.follow(record(3, NOW));
    assertTrue(model.isSettled());
    assertRejected("no write", () -> model.follow(record(4, NOW)));
  }

  @Test
  void anExpiredItemMustBeDeletedByTheService() {
    write(EXPIRING, EXPIRING);
    Map<String, AttributeValue> item = model.item(KEY, EXPIRING);
    assertFalse(model.isSettled());
    model.checkExpiredBefore(NOW);
    assertRejected("not deleted", () -> model.checkExpiredBefore(EXPIRY.plusSeconds(1)));
    assertRejected("identity", () -> model.follow(record(EXPIRING + 1, EXPIRY)));
    model.follow(expiry(EXPIRY));
    assertTrue(model.isSettled());
    assertRejected("wrong", () -> model.snapshot(KEY, 1).check("read", List.of(item), EXPIRY));
  }

  @Test
  void anEarlyExpiryIsRejected() {
    write(EXPIRING, EXPIRING);
    assertRejected("early", () -> model.follow(expiry(NOW)));
  }
}
