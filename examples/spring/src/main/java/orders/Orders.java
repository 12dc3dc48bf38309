package orders;

import io.awspring.cloud.dynamodb.DynamoDbTemplate;
import jakarta.annotation.PostConstruct;
import org.springframework.stereotype.Service;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbEnhancedClient;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;

/** Records purchases. It creates its table when the application starts. */
@Service
public class Orders {
  private final DynamoDbEnhancedClient client;
  private final DynamoDbTemplate template;

  Orders(DynamoDbEnhancedClient client, DynamoDbTemplate template) {
    this.client = client;
    this.template = template;
  }

  @PostConstruct
  void createTable() {
    client.table("purchase", TableSchema.fromBean(Purchase.class)).createTable();
  }

  public void place(String id, long cents) {
    Purchase purchase = new Purchase();
    purchase.setId(id);
    purchase.setCents(cents);
    template.save(purchase);
  }

  public long revenue() {
    return template.scanAll(Purchase.class).items().stream().mapToLong(Purchase::getCents).sum();
  }
}
