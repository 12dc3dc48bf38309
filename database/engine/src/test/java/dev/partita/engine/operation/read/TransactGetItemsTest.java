package dev.partita.engine.operation.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.Engine;
import dev.partita.engine.MemoryEngine;
import dev.partita.engine.group.TransactionSize;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.model.AttributeValue.NumberValue;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.TransactGetItem;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.TransactGetItemsResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransactGetItemsTest {
  private static final String TABLE = "abc";
  private static final int ITEM_BYTES = 400_000;
  private static final NumberValue SORT = new NumberValue(DecimalNumber.of(1));

  private final MemoryEngine memory = new MemoryEngine();
  private final Engine engine;
  private long reserved;

  TransactGetItemsTest() {
    memory.node.create(TABLE, 1, DerivedData.NONE);
    engine = memory.engine();
    StringValue value = new StringValue("x".repeat(ITEM_BYTES));
    for (int key = 0; key < 11; key++) {
      Item item = Item.of(Map.of("p", new StringValue("k" + key), "c", SORT, "v", value));
      send(
          new PutItemRequest(TABLE, item, null, null, null, null, null, null, null, null, null), 0);
    }
  }

  @AfterEach
  void close() {
    memory.close();
  }

  private Object send(ApiRequest request, long freeBytes) {
    CompletableFuture<Object> answer = new CompletableFuture<>();
    engine.execute(
        request,
        new ApiCallback() {
          @Override
          public void completed(ApiResponse response) {
            answer.complete(response);
          }

          @Override
          public void failed(ApiError error) {
            answer.complete(error);
          }

          @Override
          public boolean isAbandoned() {
            return false;
          }

          @Override
          public boolean reserve(long bytes) {
            reserved += bytes;
            return reserved <= freeBytes;
          }
        });
    return answer.join();
  }

  private Object get(int count, long freeBytes) {
    List<TransactGetItem> gets =
        IntStream.range(0, count)
            .mapToObj(key -> Item.of(Map.of("p", new StringValue("k" + key), "c", SORT)))
            .map(key -> new TransactGetItem(TABLE, key, null, null))
            .toList();
    return send(new TransactGetItemsRequest(gets, null), freeBytes);
  }

  @Test
  void reservesTheSizeOfItsItems() {
    assertInstanceOf(TransactGetItemsResponse.class, get(10, Long.MAX_VALUE));
    assertTrue(reserved >= 10L * ITEM_BYTES && reserved < 11L * ITEM_BYTES, () -> "" + reserved);
  }

  @Test
  void withoutMemoryOnlySmallResponsesAreServed() {
    assertInstanceOf(TransactGetItemsResponse.class, get(1, 0));
    assertEquals(ApiError.overloaded(), get(10, 0));
  }

  @Test
  void itemsOverTheLimitNeedNoMemory() {
    assertEquals(TransactionSize.readError(), get(11, 0));
    assertEquals(0, reserved);
  }
}
