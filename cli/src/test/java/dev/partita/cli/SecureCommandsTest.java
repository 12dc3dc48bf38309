package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The commands against one server with TLS, required signatures and an audit log. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecureCommandsTest {
  private static final String ADMIN = " --credentials=@/data/administrator.credentials";
  private static final String LOAD =
      " --keys=20 --connections=2 --warm-up=0 --duration=0.3 --timeout=60";
  private static final String TABLE = "arn:aws:dynamodb:us-east-1:000000000000:table/drinks";

  private Path directory;
  private BackgroundCommand server;
  private String url = "";

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    directory = temporary;
    succeeds("cert authority shop --directory=@");
    succeeds("cert server 127.0.0.1 --directory=@");
    Files.createDirectories(file("init"));
    Files.writeString(file("init/drinks.csv"), "id,price\ngreen-tea,2\ncoffee,3\n");
    Files.writeString(
        file("init/drinks.schema.json"),
        """
        {"TableName": "drinks", "BillingMode": "PAY_PER_REQUEST",
         "StreamSpecification": {"StreamEnabled": true, "StreamViewType": "NEW_IMAGE"},
         "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
         "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}]}
        """);
    server =
        new BackgroundCommand(
            words(
                "start --port=0 --data=@/data --auth=required --init=@/init --audit-log=@/audit"
                    + " --tls-cert=@/server.pem --tls-key=@/server.key --dax --dax-port=0"));
    url = server.await("ready");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  /** Splits at spaces. An @ stands for the directory, and a ~ for a space within a word. */
  private String[] words(String line) {
    String[] words = line.split(" ", -1);
    for (int i = 0; i < words.length; i++) {
      words[i] = words[i].replace('~', ' ').replace("@", directory.toString());
    }
    return words;
  }

  private String run(int exitCode, Map<String, String> environment, String line) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int actual =
        new PartitaCommand(RunningServer.STARTER, environment, _ -> {}).run(words(line), out, out);
    assertEquals(exitCode, actual, () -> line + "\n" + text);
    return text.toString();
  }

  private String run(int exitCode, String line) {
    return run(
        exitCode,
        Map.of("AWS_ENDPOINT_URL", url, "AWS_CA_BUNDLE", file("authority.pem").toString()),
        line);
  }

  private String succeeds(String line) {
    return run(0, line);
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private String value(String credentials, String name) throws IOException {
    return Files.readAllLines(file(credentials)).stream()
        .filter(line -> line.startsWith(name))
        .map(line -> line.substring(line.indexOf('=') + 1).strip())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void commandsWorkWithAKeyAndTheAuthority() throws IOException {
    assertTrue(url.startsWith("https://127.0.0.1:"), url);
    assertHas("healthy", succeeds("health"));
    assertHas("green-tea", succeeds("sql -c SELECT~*~FROM~drinks" + ADMIN));
    assertHas("\"drinks\"", succeeds("admin status" + ADMIN));
    assertHas("partita_tls_certificate_days_left 36", succeeds("admin metrics" + ADMIN));
    assertHas("\"Consistent\" : true", succeeds("admin check-index drinks" + ADMIN));
    // A single server refuses this command only after it has accepted the signature.
    assertHas("unknown command", run(1, "cluster scrub --endpoint=" + url + ADMIN));
    String cluster = " --endpoint=" + url + ADMIN;
    assertHas("first hash", succeeds("cluster partitions drinks" + cluster));
    assertHas("has no partition", run(1, "cluster move drinks 999 --to 1" + cluster));
    succeeds("backup list" + ADMIN);
    succeeds("export drinks @/drinks.json" + ADMIN);
    assertHas("coffee", Files.readString(file("drinks.json")));
    succeeds("import drinks @/drinks.json" + ADMIN);
    Map<String, String> variables =
        Map.of(
            "AWS_ACCESS_KEY_ID", value("data/administrator.credentials", "aws_access_key_id"),
            "AWS_SECRET_ACCESS_KEY",
                value("data/administrator.credentials", "aws_secret_access_key"));
    run(0, variables, "admin status --ca-cert=@/authority.pem --endpoint=" + url);
  }

  @Test
  void pruningNeedsThePermissionToDeleteEachBackup() throws IOException {
    String older = succeeds("backup create drinks" + ADMIN).lines().toList().getLast();
    succeeds("backup create drinks" + ADMIN);
    Files.writeString(
        file("look.json"),
        """
        {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Resource": "*",
          "Action": ["partita:BackupCheck", "partita:BackupVerify", "partita:BackupProgress"]}}
        """);
    succeeds("iam users create pruner" + ADMIN);
    succeeds("iam policies put look @/look.json" + ADMIN);
    succeeds("iam policies attach look --user pruner" + ADMIN);
    succeeds("iam keys create pruner --output @/pruner" + ADMIN);
    String prune = "backup prune --all --keep-last 1";
    assertHas("failed to delete " + older, run(1, prune + " --credentials=@/pruner"));
    assertHas("kept 1, deleted 1 of 1", succeeds(prune + ADMIN));
  }

  @Test
  void errorsSayWhatIsMissing() {
    String plain = url.replace("https:", "http:");
    for (String command : new String[] {"admin status", "sql -c SELECT~*~FROM~drinks", "health"}) {
      assertHas("is not trusted", run(1, Map.of(), command + " --endpoint=" + url));
      assertHas("use https://", run(1, command + " --endpoint=" + plain));
      assertHas(
          "is refused", run(1, command + " --endpoint=" + url.replace("127.0.0.1", "localhost")));
    }
    assertHas("use --credentials", run(1, "admin status"));
    assertHas("use --credentials", run(1, "sql -c SELECT~*~FROM~drinks"));
    assertHas("no such file", run(1, "admin status --credentials=@/none"));
    assertHas("no such file", run(1, "admin status --ca-cert=@/none"));
    assertHas("not a certificate", run(2, "sql -c x --ca-cert=@/server.key"));
    assertHas("must be set together", run(2, "start --tls-cert=@/server.pem"));
    assertHas(
        "does not match",
        run(1, "start --in-memory --port=0 --tls-cert=@/server.pem --tls-key=@/authority.key"));
    PrintWriter silent = new PrintWriter(new StringWriter());
    assertEquals(0, new HealthCommand(Map.of(), silent, silent).check(plain, null, true));
  }

  @Test
  void savingAPolicyReportsInvalidJsonAndKeysThatNoRequestHas() throws IOException {
    String put = "iam policies put checked @/checked.json" + ADMIN;
    String policy =
        """
        {"Version": "2012-10-17", "Statement": {"Effect": "Deny", "Action": "*",
          "Resource": "arn:aws:dynamodb:*:*:table/${www.amazon.com:user_id}-${aws:username}${*}",
          "Condition": {"StringEquals": {"aws:SourceVpc": "a", "AWS:PrincipalTag/team": "b"}}}}
        """;
    Files.writeString(file("checked.json"), policy);
    assertHas("never supplies the condition key \"www.amazon.com:user_id\"", run(1, put));
    assertHas("checked", run(1, "iam policies get checked" + ADMIN));
    Files.writeString(file("checked.json"), policy.replace("Deny", "Allow"));
    assertEquals(
        List.of("www.amazon.com:user_id", "aws:SourceVpc"),
        succeeds(put)
            .lines()
            .filter(line -> line.contains("never supplies"))
            .map(line -> line.replaceFirst(".*warning: .* key \"?([^\"]+)\"?: For.*", "$1"))
            .toList());
    Files.writeString(
        file("trust-mfa.json"),
        """
        {"Statement": {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": "*"},
          "Condition": {"NumericLessThan": {"aws:MultiFactorAuthAge": 60}}}}
        """);
    assertHas(
        "aws:MultiFactorAuthAge",
        lineWith("warning:", "iam roles create mfa --trust=@/trust-mfa.json"));
    Files.writeString(file("checked.json"), policy.replace("\"b\"}", "\"b\",}"));
    assertHas("checked.json: line 3, column ", run(1, put));
    Files.writeString(file("checked.json"), "");
    assertHas("checked.json: the file is empty", run(1, put));
  }

  private String lineWith(String part, String command) {
    return succeeds(command + ADMIN).lines().filter(it -> it.contains(part)).findFirst().orElse("");
  }

  @Test
  void aUserGetsAPolicyAndRotatesItsKeyWithoutAGap() throws Exception {
    Files.writeString(
        file("read.json"),
        """
        {"Version": "2012-10-17", "Statement": [{"Sid": "Menu", "Effect": "Allow",
          "Action": "dynamodb:PartiQLSelect", "Resource": "%s"}]}
        """
            .formatted(TABLE));
    succeeds("iam users create shop --tag team=web" + ADMIN);
    succeeds("iam policies put read @/read.json" + ADMIN);
    succeeds("iam policies attach read --user shop" + ADMIN);
    succeeds("iam keys create shop --output @/first" + ADMIN);
    assertHas("already exists", run(1, "iam keys rotate shop --output @/first" + ADMIN));
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file("first"))));
    assertHas("team=web", succeeds("iam users list" + ADMIN));
    assertHas("team=web", succeeds("iam --region us-east-1 users list" + ADMIN));
    assertHas("\"Sid\":\"Menu\"", succeeds("iam policies get read" + ADMIN));
    String explain = "iam explain --user shop --resource " + TABLE + ADMIN + " --action dynamodb:";
    assertHas("Menu", succeeds(explain + "PartiQLSelect"));
    run(3, explain + "PutItem --context dynamodb:LeadingKeys=a");
    String select = "sql -c SELECT~*~FROM~drinks~WHERE~id='green-tea' --credentials=@/";
    String firstId = value("first", "aws_access_key_id");
    assertHas(
        "keys disable " + firstId, succeeds("iam keys rotate shop --output @/second" + ADMIN));
    succeeds(select + "first");
    succeeds(select + "second");
    assertHas("not authorized", run(1, "iam users list --credentials=@/second"));
    run(1, "sql -c DELETE~FROM~drinks~WHERE~id='green-tea' --credentials=@/second");
    succeeds("iam keys disable " + firstId + ADMIN);
    assertHas("Inactive", succeeds("iam keys list shop" + ADMIN));
    assertHas("UnrecognizedClient", run(1, select + "first"));
    succeeds("iam users delete shop" + ADMIN);
    run(1, select + "second");

    String secondId = value("second", "aws_access_key_id");
    while (!hasLine(Files.readString(file("audit")), "UnrecognizedClient", secondId)) {
      Thread.sleep(5);
    }
    String audit = Files.readString(file("audit"));
    assertTrue(
        hasLine(audit, "\"allowed\"", "user/shop", "PartiQLSelect", TABLE, "127.0.0.1"), audit);
    assertTrue(hasLine(audit, "\"denied\"", "user/shop", "PartiQLDelete", TABLE), audit);
    for (String change :
        List.of(
            "IamPutPolicy policy/read",
            "IamAttachPolicy user/shop policy/read",
            "IamRotateKey user/shop access-key/" + secondId,
            "IamDisableKey user/shop access-key/" + firstId)) {
      String[] words = change.split(" ", 2);
      String resources = "[\"" + words[1].replace(" ", "\",\"") + "\"]";
      assertTrue(hasLine(audit, "\"applied\"", ":root", words[0], resources), change + audit);
    }
    assertTrue(hasLine(audit, "IamDeleteUser", "user/shop", firstId, secondId), audit);
    assertFalse(audit.contains("green-tea"), audit);
    assertFalse(audit.contains(value("first", "aws_secret_access_key")), audit);
  }

  private static boolean hasLine(String text, String... parts) {
    return text.lines().anyMatch(line -> Arrays.stream(parts).allMatch(line::contains));
  }

  @Test
  void rolesTokensAndTheMode() throws IOException {
    Files.writeString(
        file("trust.json"),
        """
        {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole",
          "Principal": {"AWS": "arn:aws:iam::000000000000:root"}}]}
        """);
    succeeds("iam roles create reader --trust @/trust.json" + ADMIN);
    succeeds("iam roles update reader --max-session 7200" + ADMIN);
    assertHas("7200", succeeds("iam roles list" + ADMIN));
    succeeds("iam roles delete reader" + ADMIN);
    succeeds("iam tokens create prometheus --output @/token" + ADMIN);
    String token = Files.readString(file("token")).strip();
    assertTrue(token.length() >= 32, token);
    assertFalse(succeeds("iam tokens list --json" + ADMIN).contains(token));
    succeeds("iam mode warn" + ADMIN);
    assertHas("warn", succeeds("iam status"));
    succeeds("iam mode required" + ADMIN);
    run(1, "iam status");
    assertHas("in use", run(1, "iam reset-admin --data @/data"));
  }

  @Test
  void longRunningCommandsWork() throws Exception {
    String access = " --endpoint=" + url + " --ca-cert=@/authority.pem" + ADMIN;
    assertHas("drinks", succeeds("heat drinks --once" + ADMIN));
    succeeds("demo" + ADMIN);
    succeeds("bench --operation=mixed" + LOAD + ADMIN);
    succeeds("bench --operation=get --endpoint=" + server.await("dax") + LOAD + ADMIN);
    try (BackgroundCommand triggers =
        new BackgroundCommand(
            words(
                "triggers --table=drinks --start=TRIM_HORIZON --checkpoint=@/position"
                    + access
                    + " sh -c cat>>@/events"))) {
      while (!Files.exists(file("events"))
          || !Files.readString(file("events")).contains("coffee")) {
        assertFalse(triggers.hasEnded(), triggers::output);
        Thread.sleep(5);
      }
    }
    succeeds("iam users create other" + ADMIN);
    Files.writeString(
        file("all.json"),
        "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"*\",\"Resource\":\"*\"}}");
    succeeds("iam policies put all @/all.json" + ADMIN);
    succeeds("iam policies attach all --user other" + ADMIN);
    succeeds("iam keys create other --output @/other" + ADMIN);
    try (BackgroundCommand tier = new BackgroundCommand(words("dax --port=0" + access))) {
      String bench = "bench --operation=get --endpoint=" + tier.await("ready") + LOAD;
      assertHas("clients must sign", tier.output());
      succeeds(bench + ADMIN);
      assertHas("UnrecognizedClient", run(1, bench + " --credentials=@/other"));
    }
  }
}
