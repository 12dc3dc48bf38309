package dev.partita.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.server.BackupSettings;
import dev.partita.server.NodeConfiguration;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The log says which record is invalid and why, and has none of its values. */
@Isolated
class ImportLogTest {
  @TempDir Path store;

  /** Imports each text as an object, and returns the log. */
  private String logOf(String format, String... objects) throws Exception {
    Path bucket = Files.createDirectory(store.resolve("lake"));
    for (int index = 0; index < objects.length; index++) {
      Files.writeString(bucket.resolve("object" + index), objects[index].replace('\'', '"'));
    }
    PrintStream original = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    BackupSettings settings = new BackupSettings(store.toString(), "archive", "", 1 << 30);
    try (BackupServer server =
        new BackupServer(NodeConfiguration.builder().dataDirectory(null).backup(settings))) {
      String request =
          """
          {'ClientToken':'token','S3BucketSource':{'S3Bucket':'lake'},'InputFormat':'%s',
           'TableCreationParameters':{'TableName':'imported','BillingMode':'PAY_PER_REQUEST',
            'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'N'}],
            'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}}
          """;
      server.call(BackupServer.US, "ImportTable", request, format);
      BackupServer.await(
          () -> log.toString(UTF_8).split("Import error", -1).length > objects.length);
    } finally {
      System.setErr(original);
    }
    return log.toString(UTF_8);
  }

  private static void assertOnlyReasons(String log, String... reasons) {
    for (String value : List.of("secret", "c2VjcmV0")) {
      assertFalse(log.contains(value), log);
    }
    for (String reason : reasons) {
      assertTrue(log.contains(reason), () -> "no '" + reason + "' in " + log);
    }
  }

  @Test
  void json() throws Exception {
    assertOnlyReasons(
        logOf(
            "DYNAMODB_JSON",
            "{'Item':{'p':{'N':'secret'}}}",
            "{'Item':{'p':{'N':'1'},'v':{'SS':['secret','secret']}}}",
            "{'Item':{'p':{'N':'1'},'v':{'BS':['c2VjcmV0','c2VjcmV0']}}}",
            "{'Item':{'p':'secret'}}",
            "{'Item':{'p':secret}}",
            "{'Item':{'p':{'S':'secret'}}}",
            "{'Item':{'v':{'S':'secret'}}}"),
        "\"key\":\"object6\",\"itemIndex\":0",
        "Line 1: The parameter cannot be converted to a numeric value",
        "contains duplicates",
        "Expected a typed value",
        "Line 1: Invalid syntax or value. Remainder of the file will not be processed",
        "Type mismatch for key p expected: N actual: S",
        "Missing the key p in the item");
  }

  @Test
  void csv() throws Exception {
    assertOnlyReasons(
        logOf("CSV", "p,v\nsecret,1\n", "secret,1\n", "p,secret,secret\n", "p\n1,secret\n"),
        "Column p: The parameter cannot be converted to a numeric value",
        "The header has none of the key columns [p]",
        "Duplicate column",
        "The row has 2 fields, but the header has 1");
  }

  @Test
  void ion() throws Exception {
    assertOnlyReasons(
        logOf("ION", "{Item:{p:secret}}", "{Item:{p:secret::1.}}", "{Item:{p:1secret}}"),
        "Unsupported Ion type SYMBOL");
  }
}
