package dev.partita.dax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import dev.partita.dax.codec.Method;
import dev.partita.dax.metrics.DaxMetric;
import java.time.Duration;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The cache rules that AWS documents. */
class CacheRulesTest extends ServerFixture {
  @Test
  void anItemIsCachedUntilItsTtlEnds() throws Exception {
    assertFalse(miss("old").isStrong());
    clock.shift(Duration.ofMinutes(3));
    assertHit("old");
    clock.shift(Duration.ofMinutes(2));
    miss("new");
    assertEquals(1, metric(DaxMetric.ITEM_CACHE_HITS));
    assertEquals(2, metric(DaxMetric.ITEM_CACHE_MISSES));
    assertEquals(3, metric(DaxMetric.GET_ITEM_REQUESTS));
  }

  @Test
  void writesGoThroughTheCacheAndReplaceNegativeEntries() throws Exception {
    one.get("k");
    backend.next("GetItem").answer("{}");
    assertEquals(TestClient.MISSING, one.value());
    assertHit(TestClient.MISSING);
    put("put");
    assertHit("put");
    one.send(TestClient.keyed(Method.UPDATE_ITEM, "k").nil());
    backend.next("UpdateItem").answer("{'Attributes':" + item("k", "updated") + "}");
    assertEquals("bfff", HexFormat.of().formatHex(one.payload().rest()));
    assertHit("updated");
    one.send(TestClient.keyed(Method.DELETE_ITEM, "k").nil());
    backend.next("DeleteItem").answer("{}");
    one.payload();
    assertHit(TestClient.MISSING);
    assertEquals(3, invalidations.size());
  }

  @Test
  void aTableThatIsBeingDeletedIsNotFound() throws Exception {
    backend.isDeleting = true;
    restart();
    assertEquals("ResourceNotFoundException: Requested resource not found", one.get("k").error());
  }

  @Test
  void aRejectedWriteLeavesTheCacheAlone() throws Exception {
    put("old");
    one.put("k", "new");
    backend.next("PutItem").fail(400, "ConditionalCheckFailedException");
    assertEquals("ConditionalCheckFailedException: failed", one.error());
    assertHit("old");
    assertEquals(1, metric(DaxMetric.ERROR_REQUESTS));
  }

  @Test
  void aStrongReadPassesThroughAndIsNotCached() throws Exception {
    put("cached");
    one.send(TestClient.keyed(Method.GET_ITEM, "k").map(1).integer(2).bool(true));
    TestBackend.Call call = backend.next("GetItem");
    call.answer(found("stored"));
    assertEquals("stored", one.value());
    assertTrue(call.isStrong());
    assertHit("cached");
  }

  private void scanMisses() throws Exception {
    one.scan();
    backend.next("Scan").answer("{'Items':[" + item("k", "page") + "],'Count':1}");
    one.payload();
  }

  @Test
  void pagesHaveTheirOwnTtlIgnoreWritesAndFillNoItems() throws Exception {
    scanMisses();
    miss("item");
    put("new");
    clock.shift(Duration.ofMinutes(6));
    // The same request with explicit defaults.
    one.send(Method.SCAN.request().bytes(TestClient.TABLE).map(1).integer(2).integer(0)).payload();
    assertEquals(1, metric(DaxMetric.SCAN_CACHE_HITS));
    clock.shift(Duration.ofMinutes(4));
    scanMisses();
  }

  @Test
  void aZeroTtlKeepsItemsForeverAndPagesNotAtAll() throws Exception {
    itemTtl = Duration.ZERO;
    queryTtl = Duration.ZERO;
    restart();
    miss("kept");
    scanMisses();
    scanMisses();
    clock.shift(Duration.ofDays(999));
    assertHit("kept");
  }

  @Test
  void aRecreatedTableStartsWithAnEmptyCache() throws Exception {
    miss("old");
    scanMisses();
    backend.identity = 2;
    miss("new");
    scanMisses();
  }

  @Test
  void pollingNoticesARecreatedRemoteTable() throws Exception {
    identities = null;
    restart();
    miss("old");
    backend.automatic = (_, _) -> TestBackend.response(200, found("new"));
    backend.identity = 2;
    for (int i = 0; one.get("k").value().equals("old"); i++) {
      assertTrue(i < 3000);
      Thread.sleep(20);
    }
    assertHit("new");
  }

  @Test
  void theCacheStaysWithinItsLimit() throws Exception {
    String large = "x".repeat(400_000);
    backend.automatic = (_, _) -> TestBackend.response(200, found(large));
    for (int i = 0; i < 30; i++) {
      assertEquals(large, one.get("key" + i).value());
    }
    assertTrue(metric(DaxMetric.CACHED_BYTES) <= 4 << 20);
    assertTrue(metric(DaxMetric.EVICTED_BYTES) > 7 << 20);
  }

  private static CborWriter batchGet(String... keys) {
    CborWriter out = Method.BATCH_GET_ITEM.request().map(1).text("items");
    out.array(3).bool(false).nil().array(keys.length);
    Stream.of(keys).forEach(key -> out.bytes(key.getBytes(UTF_8)));
    return out.nil();
  }

  @Test
  void aBatchReadsOnlyMissesAndCachesOnlyProcessedKeys() throws Exception {
    put("cached");
    one.send(batchGet("k", "found", "absent", "left"));
    TestBackend.Call call = backend.next("BatchGetItem");
    assertFalse(call.body().contains("\"k\""), call.body());
    call.answer(
        "{'Responses':{'items':["
            + item("found", "f")
            + "]},'UnprocessedKeys':{'items':{'Keys':[{'pk':{'S':'left'}}]}}}");
    assertEquals("left", unprocessedKey(one.payload()));
    assertEquals("f", one.get("found").value());
    assertEquals(TestClient.MISSING, one.get("absent").value());
    one.send(batchGet("k", "left"));
    backend.next("BatchGetItem").fail(400, "ProvisionedThroughputExceededException");
    assertEquals("left", unprocessedKey(one.payload()));
  }

  private static String unprocessedKey(CborReader payload) {
    payload.container(Cbor.ARRAY);
    payload.skip();
    assertEquals(1, payload.container(Cbor.MAP));
    payload.skip();
    assertEquals(1, payload.container(Cbor.ARRAY));
    return payload.name();
  }

  @Test
  void unprocessedWritesAreRetriedAndCachedOnlyOnceWritten() throws Exception {
    put("old");
    CborWriter batch = Method.BATCH_WRITE_ITEM.request().map(1).text("items").array(4);
    batch.bytes("gone".getBytes(UTF_8)).nil().bytes("k".getBytes(UTF_8));
    two.send(batch.bytes(new CborWriter().integer(two.define("v")).text("new")).nil());
    backend
        .next("BatchWriteItem")
        .answer("{'UnprocessedItems':{'items':[{'PutRequest':" + found("new") + "}]}}");
    TestBackend.Call retry = backend.next("BatchWriteItem");
    assertFalse(retry.body().contains("gone"), retry.body());
    assertEquals(TestClient.MISSING, one.get("gone").value());
    assertHit("old");
    retry.answer("{}");
    two.payload();
    assertHit("new");
  }

  @Test
  void aTransactionCachesWhatItReadsBackNotWhatItSent() throws Exception {
    CborWriter out = Method.TRANSACT_WRITE_ITEMS.request().array(1).integer(2);
    out.array(1).bytes(TestClient.TABLE).array(1).bytes("k".getBytes(UTF_8));
    out.array(1).bytes(new CborWriter().integer(one.define("v")).text("replayed"));
    one.send(out.nil().nil().nil().nil().nil());
    backend.next("TransactWriteItems").answer("{}");
    TestBackend.Call read = backend.next("BatchGetItem");
    assertTrue(read.isStrong());
    read.answer("{'Responses':{'items':[" + item("k", "stored") + "]}}");
    one.payload();
    assertHit("stored");
  }
}
