package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.junit.PartitaAccount;
import dev.partita.junit.TestControls;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

@PartitaAccount(init = "src/test/resources/tables")
class ShopTest {
  private Shop shop;

  @BeforeEach
  void open(DynamoDbClient client) {
    shop = new Shop(client);
  }

  @Test
  void soldOutProductsCannotBeOrdered() {
    assertTrue(shop.order("c1", "o1", "kettle"));
    assertTrue(shop.order("c1", "o2", "kettle"));
    assertFalse(shop.order("c1", "o3", "kettle"));
    assertEquals(List.of("o1", "o2"), shop.orders("c1"));
  }

  @Test
  void aRetryAfterALostResponseOrdersOnce(TestControls controls) {
    controls.fail("Shop", TestControls.Failure.ERROR_AFTER, 1);
    assertTrue(shop.order("c1", "o1", "kettle"));
    assertEquals(1, shop.product("kettle").stock());
  }

  @Test
  void aStalePriceChangeIsRejected() {
    Shop.Product read = shop.product("kettle");
    assertTrue(shop.setPrice(read, 2500));
    assertFalse(shop.setPrice(read, 1));
    assertEquals(2500, shop.product("kettle").cents());
  }

  @Test
  void theServerIsNotOnTheClassPath() {
    assertThrows(ClassNotFoundException.class, () -> Class.forName("org.rocksdb.RocksDB"));
    assertThrows(ClassNotFoundException.class, () -> Class.forName("io.netty.buffer.ByteBuf"));
  }
}
