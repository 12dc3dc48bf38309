package dev.partita.conformance.account;

import static dev.partita.conformance.account.AccountServer.CLOUDWATCH;
import static dev.partita.conformance.account.AccountServer.DEFAULT;
import static dev.partita.conformance.account.AccountServer.STREAMS;
import static dev.partita.conformance.account.AccountServer.item;
import static dev.partita.conformance.account.AccountServer.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.partita.client.JsonTree;
import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random operations in several accounts that use the same names, against a model of each. */
@Tag("slow")
class AccountIsolationTest {
  private static final int STEPS = Integer.getInteger("partita.steps", 250);
  private static final int ACCOUNTS_MAX = 5;
  private static final List<String> TABLES = List.of("first", "second");

  private final Random random = new Random(Seeds.next("AccountIsolationTest"));
  private final TreeMap<String, Model> accounts = new TreeMap<>();
  private final Set<String> dropped = new TreeSet<>();
  private AccountServer server;
  private int step;

  private record Table(Map<String, String> items, Set<String> tags) {}

  private static final class Model {
    final Map<String, Table> origin;
    final Map<String, Table> tables;
    final Set<String> backups = new TreeSet<>();
    final Set<String> alarms = new TreeSet<>();

    Model(Map<String, Table> origin) {
      this.origin = copy(origin);
      this.tables = copy(origin);
    }

    private static Map<String, Table> copy(Map<String, Table> tables) {
      Map<String, Table> copy = new TreeMap<>();
      tables.forEach((name, table) ->
          copy.put(name, new Table(new TreeMap<>(table.items), new TreeSet<>(table.tags))));
      return copy;
    }
  }

  @Test
  void noOperationSeesOrChangesAnotherAccount(@TempDir Path directory) {
    try (AccountServer started = new AccountServer(directory, Map.of(), "--replication-groups=2")) {
      server = started;
      accounts.put(DEFAULT, new Model(Map.of()));
      for (step = 0; step < STEPS; step++) {
        String account = anyAccount();
        if (random.nextInt(8) == 0) {
          changeAccount(account);
        } else {
          changeTable(account, TABLES.get(random.nextInt(TABLES.size())));
        }
        compare(anyAccount());
      }
      accounts.keySet().forEach(this::compare);
    }
  }

  private String anyAccount() {
    return new ArrayList<>(accounts.keySet()).get(random.nextInt(accounts.size()));
  }

  private void changeAccount(String account) {
    // Few ids, so that dropped ones return.
    String id = "10000000000" + random.nextInt(ACCOUNTS_MAX);
    int kind = random.nextInt(6);
    if (accounts.containsKey(id)) {
      if (kind < 3) {
        server.drop(id);
        accounts.remove(id);
        dropped.add(id);
      } else {
        server.reset(account);
        accounts.put(account, new Model(accounts.get(account).origin));
      }
    } else if (kind == 0 && dropped.contains(id)) {
      refused(id, "ListTables", "");
    } else if (kind == 0) {
      accounts.put(id, new Model(Map.of())); // Its first request creates it.
      compare(id);
    } else {
      server.post("any", "accounts/fork?From=" + account + "&Account=" + id).ok();
      accounts.put(id, new Model(accounts.get(account).tables));
    }
  }

  private void changeTable(String account, String name) {
    Model model = accounts.get(account);
    Table table = model.tables.get(name);
    String unique = "step" + step;
    if (table == null) {
      server.createTable(account, name);
      model.tables.put(name, new Table(new TreeMap<>(), new TreeSet<>()));
      return;
    }
    switch (random.nextInt(24)) {
      case 0 -> {
        // A backup in progress would keep the table.
        awaitBackups(account);
        server.call(account, "DeleteTable", "'TableName': '%s'", name);
        Patience.await("the deletion", () -> !tableNames(account).contains(name));
        model.tables.remove(name);
      }
      case 1, 2 -> {
        String members = "'ResourceArn': '%s', 'Tags': [{'Key': '%s', 'Value': ''}]";
        server.call(account, "TagResource", members, arn(account, name), unique);
        table.tags.add(unique);
      }
      case 3 -> {
        server.call(account, "CreateBackup", "'TableName': '%s', 'BackupName': '%s'", name, unique);
        model.backups.add(unique);
      }
      case 4 -> {
        server.putAlarm(account, unique);
        model.alarms.add(unique);
      }
      case 5 -> {
        server.post(account, "test-controls/fail?Error=throttle&TableName=" + name).ok();
        accounts.keySet().stream().filter(other -> !other.equals(account)).forEach(this::compare);
        assertEquals(400, server.put(account, name, "refused", unique).status());
      }
      case 6 -> server.post(account, "test-controls/roll-shards?TableName=" + name).ok();
      case 7, 8 -> useForeignArns(account, name);
      default -> write(account, name, table.items, unique);
    }
  }

  private void awaitBackups(String account) {
    Patience.await(
        "the backups",
        () ->
            !texts(server.call(account, "ListBackups", "").get("BackupSummaries"), "BackupStatus")
                .contains("CREATING"));
  }

  private void write(String account, String table, Map<String, String> items, String value) {
    String id = "k" + random.nextInt(6);
    String key = "'TableName': '%s', 'Key': {'id': {'S': '%s'}}".formatted(table, id);
    items.put(id, value);
    switch (random.nextInt(6)) {
      case 0 -> {
        server.call(account, "DeleteItem", key);
        items.remove(id);
      }
      case 1 -> server.put(account, table, id, value).ok();
      case 2 ->
          server.call(
              account,
              "UpdateItem",
              "%s, 'UpdateExpression': 'SET v = :v', 'ExpressionAttributeValues': {':v': {'S': '%s'}}",
              key,
              value);
      case 3 ->
          server.call(
              account,
              "BatchWriteItem",
              "'RequestItems': {'%s': [{'PutRequest': {'Item': %s}}]}",
              table,
              item(id, value));
      case 4 -> {
        String put = "{'Put': {'TableName': '%s', 'Item': %s}}";
        server.call(
            account,
            "TransactWriteItems",
            "'TransactItems': [%s, %s]",
            put.formatted(table, item(id, value)),
            put.formatted(table, item("last", value)));
        items.put("last", value);
      }
      default -> {
        server.put(account, table, id, "old").ok();
        server.call(
            account,
            "ExecuteStatement",
            "'Statement': 'UPDATE \\\"%s\\\" SET v = ? WHERE id = ?', 'Parameters': [{'S': '%s'}, {'S': '%s'}]",
            table,
            value,
            id);
      }
    }
  }

  /** Another account uses the ARNs and the shard iterator of {@code owner}, in vain. */
  private void useForeignArns(String owner, String table) {
    String other = anyAccount();
    if (other.equals(owner)) {
      return;
    }
    String stream =
        "'StreamArn': '" + server.describe(owner, table).get("LatestStreamArn").text() + "'";
    JsonTree shards =
        server.call(owner, STREAMS + "DescribeStream", stream).get("StreamDescription");
    String iterator =
        server
            .call(
                owner,
                STREAMS + "GetShardIterator",
                "%s, 'ShardIteratorType': 'TRIM_HORIZON', 'ShardId': '%s'",
                stream,
                texts(shards.get("Shards"), "ShardId").getFirst())
            .get("ShardIterator")
            .text();
    String arn = arn(owner, table);
    refused(other, "PutItem", "'TableName': '" + arn + "', 'Item': " + item("foreign", "x"));
    refused(other, "Scan", "'TableName': '" + arn + "'");
    refused(other, "DeleteTable", "'TableName': '" + arn + "'");
    refused(other, "ListTagsOfResource", "'ResourceArn': '" + arn + "'");
    refused(other, STREAMS + "DescribeStream", stream);
    refused(other, STREAMS + "GetRecords", "'ShardIterator': '" + iterator + "'");
    for (String backup :
        texts(server.call(owner, "ListBackups", "").get("BackupSummaries"), "BackupArn")) {
      refused(other, "DescribeBackup", "'BackupArn': '" + backup + "'");
      String disguised = "'BackupArn': '" + backup.replace(owner, other) + "'";
      refused(other, "RestoreTableFromBackup", disguised + ", 'TargetTableName': 'stolen'");
    }
  }

  private void refused(String account, String operation, String members) {
    assertNotEquals(
        200, server.send(account, operation, members).status(), operation + " " + members);
  }

  private static String arn(String account, String table) {
    return "arn:aws:dynamodb:us-east-1:" + account + ":table/" + table;
  }

  private List<String> tableNames(String account) {
    return server.call(account, "ListTables", "").get("TableNames").elements().stream()
        .map(JsonTree::text)
        .toList();
  }

  private void compare(String account) {
    Model model = accounts.get(account);
    String where = "account " + account + " at step " + step;
    assertEquals(List.copyOf(model.tables.keySet()), tableNames(account), where);
    model.tables.forEach((name, table) -> {
      assertEquals(arn(account, name), server.describe(account, name).get("TableArn").text());
      assertEquals(table.items, scan(account, name, "'ConsistentRead': true"), where);
      Patience.await(
          "the index of " + where,
          () -> table.items.equals(scan(account, name, "'IndexName': 'byValue'")));
      JsonTree tags =
          server.call(account, "ListTagsOfResource", "'ResourceArn': '%s'", arn(account, name));
      assertEquals(List.copyOf(table.tags), texts(tags.get("Tags"), "Key"), where);
    });
    JsonTree backups = server.call(account, "ListBackups", "").get("BackupSummaries");
    assertEquals(List.copyOf(model.backups), texts(backups, "BackupName"), where);
    JsonTree alarms = server.call(account, CLOUDWATCH + "DescribeAlarms", "").get("MetricAlarms");
    assertEquals(List.copyOf(model.alarms), texts(alarms, "AlarmName"), where);
  }

  private Map<String, String> scan(String account, String table, String members) {
    Map<String, String> items = new TreeMap<>();
    for (JsonTree item :
        server
            .call(account, "Scan", "'TableName': '%s', %s", table, members)
            .get("Items")
            .elements()) {
      items.put(item.get("id").get("S").text(), item.get("v").get("S").text());
    }
    return items;
  }
}
