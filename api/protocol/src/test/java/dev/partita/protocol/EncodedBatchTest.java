package dev.partita.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.Item;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.WriteRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EncodedBatchTest {
  @Test
  void theDatabaseGetsTheItemsOfABatchWithoutDecodedAttributes() {
    String text = "{'RequestItems':{'abc':[{'PutRequest':{'Item':{'k':{'S':'v'}}}}]}}";
    BatchWriteItemRequest batch =
        assertInstanceOf(
            BatchWriteItemRequest.class, new ProtocolFixture().request("BatchWriteItem", text));
    Item item =
        assertInstanceOf(WriteRequest.Put.class, batch.requestItems().get("abc").getFirst()).item();
    Item expected = Item.of(Map.of("k", new StringValue("v")));
    assertEquals(Item.ofEncoded(expected.encoded()).heapBytes(), item.heapBytes());
    assertEquals(expected, item);
  }
}
