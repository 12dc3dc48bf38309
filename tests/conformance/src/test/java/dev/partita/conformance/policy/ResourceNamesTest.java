package dev.partita.conformance.policy;

import static dev.partita.conformance.policy.Account.TABLES;
import static dev.partita.conformance.policy.Account.allow;
import static dev.partita.conformance.policy.Account.deny;
import static dev.partita.conformance.policy.Account.item;
import static dev.partita.conformance.policy.Account.key;
import static dev.partita.conformance.policy.Account.when;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.policy.Account.User;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Which resource a request is authorized on, however it is spelled. */
@ExtendWith(SharedAccount.class)
class ResourceNamesTest {
  private static final String INVALID = "ValidationException";

  private final Account account;
  private final String table;
  private final String arn;

  ResourceNamesTest(Account account) {
    this.account = account;
    this.table = account.table("S", "'Tags':[{'Key':'team','Value':'red'}]");
    this.arn = TABLES + table;
  }

  @Test
  void aDenyHoldsForEverySpellingOfAnArn() {
    User user = account.user(allow("*", "*"), deny("*", arn));
    user.fails(INVALID, "GetItem", "{" + key(arn.replace("us-east-1", "eu-west-1"), "a") + "}");
    for (String spelling : List.of(arn, arn.replace(":aws:", ":aws-cn:"))) {
      assertEquals(
          "User: %s is not authorized to perform: dynamodb:GetItem on resource: %s"
                  .formatted(user.arn, spelling)
              + " with an explicit deny in an identity-based policy",
          user.denied("GetItem", "{" + key(spelling, "a") + "}"));
      user.denied("DeleteTable", "{'TableName':'" + spelling + "'}");
      user.denied("ListTagsOfResource", "{'ResourceArn':'" + spelling + "'}");
    }
    user.fails(INVALID, "Scan", "{'TableName':'" + arn + "/index/by-owner'}");
    for (String odd :
        List.of(
            arn.replace(":table/", ":x:table/"),
            "arn:table/" + table,
            TABLES.replace("table/", "table"))) {
      user.fails(INVALID, "ListTagsOfResource", "{'ResourceArn':'" + odd + "'}");
    }
  }

  @Test
  void otherAccountsAreDeniedEvenToTheAdministrator() {
    User root = account.administrator;
    String foreign = arn.replace(Account.ID, "111122223333");
    assertEquals(
        "The caller is not authorized to access the specified resource.",
        root.denied("GetItem", "{" + key(foreign, "a") + "}"));
    assertEquals("Access is denied", root.denied("DeleteTable", "{'TableName':'" + foreign + "'}"));
    root.denied(
        "DescribeStream",
        "{'StreamArn':'" + account.streamOf(table).replace(Account.ID, "111122223333") + "'}");
    for (String own : List.of(table, arn)) {
      assertEquals(
          "Invalid request! All tables in the request must be from a single account.",
          root.fails(
              INVALID,
              "TransactWriteItems",
              "{'TransactItems':[{'Put':{%s}},{'Put':{%s}}]}"
                  .formatted(item(foreign, "a"), item(own, "b"))));
    }
  }

  @Test
  void theInternalTableIsUnreachable() {
    User root = account.administrator;
    root.fails(INVALID, "Scan", "{'TableName':'~partita'}");
    root.fails(INVALID, "Scan", "{'TableName':'" + TABLES + "~partita'}");
    root.fails(INVALID, "ExecuteStatement", "{'Statement':'SELECT * FROM \\'~partita\\''}");
    for (String operation : List.of("ListTagsOfResource", "GetResourcePolicy")) {
      root.fails(INVALID, operation, "{'ResourceArn':'" + TABLES + "~partita'}");
    }
  }

  @Test
  void anIndexIsAResourceOfItsOwn() {
    String ofTable = "{'TableName':'" + table + "'}";
    String ofIndex = "{'TableName':'" + table + "','IndexName':'by-owner'}";
    User tableOnly = account.user(allow("Scan", arn));
    tableOnly.allowed("Scan", ofTable);
    tableOnly.denied("Scan", ofIndex);
    User indexOnly = account.user(allow("Scan", arn + "/index/*"));
    indexOnly.allowed("Scan", ofIndex);
    indexOnly.denied("Scan", ofTable);
  }

  @Test
  void aDenialDoesNotTellWhetherATableExists() {
    User nobody = account.user();
    assertEquals(
        nobody.denied("GetItem", "{" + key(table, "a") + "}").replace(table, "missing"),
        nobody.denied("GetItem", "{" + key("missing", "a") + "}"));
    nobody.denied("ExecuteStatement", "{'Statement':'SELECT 1 FROM absent'}");
  }

  @Test
  void iteratorsAndPageTokensGrantNothing() {
    String other = account.table("S");
    User user = account.user(allow("GetRecords PartiQLSelect", arn + "/*"));
    String own = account.iterator(account.streamOf(table));
    user.allowed("GetRecords", "{'ShardIterator':'" + own + "'}");
    user.denied(
        "GetRecords", "{'ShardIterator':'" + account.iterator(account.streamOf(other)) + "'}");
    String forged = own.replace(account.streamOf(table), account.streamOf(other));
    assertNotEquals(own, forged);
    user.fails(INVALID, "GetRecords", "{'ShardIterator':'" + forged + "'}");
    account.administrator.allowed("PutItem", "{" + item(other, "a") + "}");
    account.administrator.allowed("PutItem", "{" + item(other, "b") + "}");
    String select = "{'Statement':'SELECT * FROM " + other + "','Limit':1";
    String token =
        account.administrator.allowed("ExecuteStatement", select + "}").get("NextToken").asText();
    user.denied("ExecuteStatement", select + ",'NextToken':'" + token + "'}");
  }

  @Test
  void tagsOfResourcesAndRequests() {
    String tag = "{'ResourceArn':'" + arn + "','Tags':[{'Key':'%s','Value':'%s'}]}";
    User user =
        account.user(
            allow("Scan", "*", when("StringEquals", "aws:ResourceTag/Team", "red")),
            allow("CreateTable", "*"),
            allow("TagResource", "*", when("StringEquals", "aws:RequestTag/team", "blue")),
            allow("UntagResource", "*", when("ForAllValues:StringEquals", "aws:TagKeys", "note")));
    String scan = "{'TableName':'" + table + "','IndexName':'by-owner'}";
    user.allowed("Scan", scan);
    user.denied("UntagResource", "{'ResourceArn':'" + arn + "','TagKeys':['note','team']}");
    user.denied("TagResource", tag.formatted("team", "Blue"));
    user.allowed("TagResource", tag.formatted("team", "blue"));
    user.denied("Scan", scan);
    String tags = "'Tags':[{'Key':'team','Value':'%s'}]";
    user.denied("CreateTable", Account.creation(table + "-new", "S", tags.formatted("red")));
    user.allowed("CreateTable", Account.creation(table + "-new", "S", tags.formatted("blue")));
  }

  @Test
  void restoresAndReplicasNeedPermissionsOnTheirTargets() {
    User user = account.user(allow("*", arn + "*"));
    String restore =
        "{'BackupArn':'" + arn + "/backup/01700000000000-0123abcd','TargetTableName':'copy'}";
    assertTrue(user.denied("RestoreTableFromBackup", restore).contains(TABLES + "copy"));
    String fromOther =
        "{'SourceTableArn':'%sother','TargetTableName':'%s-copy','UseLatestRestorableTime':true}"
            .formatted(TABLES, table);
    assertTrue(user.denied("RestoreTableToPointInTime", fromOther).contains(TABLES + "other"));
    for (String change : List.of("Create", "Update", "Delete")) {
      String json =
          "{'TableName':'%s','ReplicaUpdates':[{'%s':{'RegionName':'eu-west-1'}}]}"
              .formatted(table, change);
      String expected = change + "Table on resource: " + arn.replace("us-east-1", "eu-west-1");
      assertTrue(user.denied("UpdateTable", json).contains(expected), change);
    }
  }

  @Test
  void theOriginOfARequestIsKnown() {
    String scan = "{'TableName':'" + table + "'}";
    String condition =
        """
        'Condition':{'IpAddress':{'aws:SourceIp':['127.0.0.0/8','::1']},
          'Bool':{'aws:SecureTransport':false},'StringEquals':{'aws:RequestedRegion':'us-east-1'},
          'DateGreaterThan':{'aws:CurrentTime':'2020-01-01T00:00:00Z'}}
        """;
    account.user(allow("Scan", "*", condition)).allowed("Scan", scan);
    account
        .user(allow("Scan", "*", condition.replace("127.", "10.").replace("::1", "::2")))
        .denied("Scan", scan);
  }
}
