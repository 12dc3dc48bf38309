package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.arn.Arn;
import dev.partita.server.setting.Settings;
import dev.partita.storage.DataDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccountIdTest {
  private static final String ACCOUNT = "123456789012";
  private static final String TABLE =
      "{'TableName':'orders','BillingMode':'PAY_PER_REQUEST',"
          + "'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}],"
          + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}]}";

  @TempDir private Path directory;

  private LocalNode start(String data, String account) throws IOException {
    return new LocalNode(
        NodeConfiguration.builder()
            .dataDirectory(directory.resolve(data))
            .set(Settings.ACCOUNT_ID, account));
  }

  private void assertRefused(String data, String account, String reason) {
    String message =
        assertThrows(DataDirectoryException.class, () -> start(data, account).close()).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void aDirectoryKeepsItsAccountThroughRestartsAndSalvage() throws IOException {
    String arn = "arn:aws:dynamodb:us-east-1:" + ACCOUNT + ":table/orders";
    try (LocalNode node = start("data", ACCOUNT)) {
      assertTrue(node.call(200, "CreateTable", TABLE).contains(arn));
    }
    assertRefused("data", Arn.DEFAULT_ACCOUNT, "use --account-id " + ACCOUNT);
    DirectorySalvage.run(
        List.of(directory.resolve("data")), directory.resolve("salvaged"), _ -> {});
    assertRefused("salvaged", Arn.DEFAULT_ACCOUNT, "use --account-id " + ACCOUNT);
    try (LocalNode node = start("salvaged", ACCOUNT)) {
      assertTrue(node.call(200, "DescribeTable", "{'TableName':'orders'}").contains(arn));
    }
    Files.writeString(directory.resolve("data/ACCOUNT"), "");
    assertRefused("data", Arn.DEFAULT_ACCOUNT, "ACCOUNT is damaged");
  }

  @Test
  void aDirectoryOfTheDefaultAccountTakesNoOther() throws IOException {
    start("data", Arn.DEFAULT_ACCOUNT).close();
    assertRefused("data", ACCOUNT, "use --account-id 000000000000");
  }
}
