package dev.partita.dax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.dax.cache.ReplyCache;
import dev.partita.dax.codec.Json;
import dev.partita.dax.metrics.DaxMetric;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** No interleaving of reads, writes and invalidations leaves an outdated item in the cache. */
class CacheRacesTest extends ServerFixture {
  @Test
  void concurrentMissesCauseOneRead() throws Exception {
    List<TestClient> clients = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      clients.add(connect(TestClient.PREAMBLE).get("k"));
    }
    await(() -> metric(DaxMetric.ITEM_CACHE_MISSES) == 20);
    backend.next("GetItem").answer(found("shared"));
    for (TestClient client : clients) {
      assertEquals("shared", client.value());
    }
    assertTrue(backend.isIdle());
  }

  @Test
  void aFailedFillIsNotCached() throws Exception {
    one.get("k");
    backend.next("GetItem").fail(400, "ThrottlingException");
    assertEquals("ThrottlingException: failed", one.error());
    assertEquals(1, metric(DaxMetric.THROTTLED_REQUESTS));
    miss("later");
  }

  @Test
  void aSlowFillDoesNotOverwriteANewerWrite() throws Exception {
    two.get("k");
    TestBackend.Call slow = backend.next("GetItem");
    put("new");
    slow.answer(found("old"));
    assertEquals("old", two.value());
    assertHit("new");
  }

  @Test
  void overlappingWritesInvalidateAndTheNextFillIsStrong() throws Exception {
    two.put("k", "first");
    TestBackend.Call first = backend.next("PutItem");
    put("second");
    first.answer("{}");
    two.payload();
    assertTrue(miss("second").isStrong());
    assertHit("second");
  }

  @Test
  void theFillAfterAnEvictedWriteIsStrong() throws Exception {
    put("x".repeat(4 << 20));
    assertTrue(miss("refilled").isStrong());
  }

  @Test
  void moreInvalidationsThanAreRememberedMakeAllFillsStrong() throws Exception {
    for (int key = 0; key < 5_000; key++) {
      server.invalidate("items", Bytes.wrap(new byte[] {0, (byte) (key >> 8), (byte) key}));
    }
    assertTrue(miss("x").isStrong());
    clock.shift(itemTtl);
    assertFalse(miss("x").isStrong());
  }

  @Test
  void anItemStaysUncachedWhileALostWriteMayStillBeApplied() throws Exception {
    put("old");
    one.put("k", "new");
    backend.next("PutItem").response().completeExceptionally(new IOException("reset"));
    assertEquals("InternalServerError: Failed to reach DynamoDB: reset", one.error());
    assertEquals(2, invalidations.size());
    assertTrue(miss("old").isStrong());
    miss("new");
    clock.shift(ReplyCache.SETTLING_TIME);
    assertFalse(miss("new").isStrong());
    assertHit("new");
  }

  @Test
  void aPeersInvalidationDropsTheEntryTheFillAndTheWriteInProgress() throws Exception {
    put("own");
    Bytes message = invalidations.take();
    for (Runnable invalidate :
        List.<Runnable>of(() -> server.invalidate("items", message), server::invalidateAll)) {
      invalidate.run();
      two.get("k");
      TestBackend.Call slow = backend.next("GetItem");
      invalidate.run();
      assertTrue(miss("peer").isStrong());
      slow.answer(found("old"));
      two.value();
      assertHit("peer");

      two.put("k", "overwritten");
      TestBackend.Call write = backend.next("PutItem");
      invalidate.run();
      write.answer("{}");
      two.payload();
      miss("peer");
    }
  }

  @Test
  void afterConcurrentReadsAndWritesTheCacheEqualsTheTable() throws Exception {
    AtomicReference<String> stored = new AtomicReference<>("initial");
    backend.automatic =
        (operation, body) -> {
          if (operation.equals("PutItem")) {
            stored.set(Json.parse(body).get("Item").get("v").get("S").text());
          }
          String value = stored.get();
          LockSupport.parkNanos(Math.floorMod(value.hashCode() * 7919, 300_000));
          return TestBackend.response(200, operation.equals("PutItem") ? "{}" : found(value));
        };
    TestClient reader = connect(TestClient.PREAMBLE);
    long list = one.define("v");
    for (int round = 0; round < 300; round++) {
      clock.shift(itemTtl);
      reader.get("k");
      one.put("k", list, "a" + round);
      two.put("k", list, round + "b");
      one.payload();
      two.payload();
      reader.value();
      assertEquals(stored.get(), reader.get("k").value());
    }
  }
}
