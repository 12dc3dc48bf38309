package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test has a disabled stream with one record, so that the command ends by itself. */
class TriggersCommandTest extends CommandFixture {
  private String triggers = "";

  TriggersCommandTest() throws IOException {}

  @BeforeEach
  void writeStream() throws IOException {
    String table = "{'TableName':'" + UUID.randomUUID() + "',";
    String arn =
        send(
                "CreateTable",
                table
                    + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                    + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],"
                    + "'BillingMode':'PAY_PER_REQUEST',"
                    + "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}")
            .get("TableDescription")
            .get("LatestStreamArn")
            .text();
    send("PutItem", table + "'Item':{'id':{'S':'first'}}}");
    send("UpdateTable", table + "'StreamSpecification':{'StreamEnabled':false}}");
    triggers = "triggers --stream " + arn + " --checkpoint @/checkpoint ";
  }

  private Path checkpoint() {
    return directory.resolve("checkpoint");
  }

  @Test
  void anotherConsumerContinuesOnlyByTakingOver() throws IOException {
    assertHas("1 records delivered", run(0, triggers + "sh -c cat>@/secret"));
    String before = Files.readString(checkpoint());
    assertFalse(before.contains("secret"), before);
    assertHas("0 records delivered", run(0, triggers + "--batch-size 5 sh -c cat>@/secret"));

    for (String other :
        new String[] {
          "--url " + address + "/hook",
          "--event REMOVE sh -c cat>@/secret",
          "--filter {\"eventName\":[\"INSERT\"]} sh -c cat>@/secret",
          "--take-over 00000000 cat"
        }) {
      assertHas("belongs to another consumer", run(1, triggers + other));
    }
    String refusal = run(1, triggers + "cat");
    Matcher remedy = Pattern.compile("--take-over \\w+").matcher(refusal);
    assertTrue(remedy.find(), refusal);

    for (String words : new String[] {remedy.group() + " cat", remedy.group() + " cat", "cat"}) {
      assertHas("0 records delivered", run(0, triggers + words));
    }
    run(1, triggers + "sh -c cat>@/secret");
    Files.delete(checkpoint());
    assertHas("to take over", run(1, triggers + remedy.group() + " cat"));
  }

  @Test
  void theSdkOfACommandUsesTheStreamsServer() throws IOException {
    Files.writeString(directory.resolve("script"), "cat; echo $AWS_ENDPOINT_URL_DYNAMODB >$0.out");
    run(0, triggers + "sh @/script");
    assertEquals(address, Files.readString(directory.resolve("script.out")).strip());
  }

  @Test
  void aCheckpointOfAnEarlierReleaseGoesToItsNextConsumer() throws IOException {
    run(0, triggers + "sh -c cat>@/events");
    String text = Files.readString(checkpoint());
    Files.writeString(checkpoint(), text.replaceFirst("\"consumer\":\\{.*?},", ""));
    assertHas("0 records delivered", run(0, triggers + "cat"));
    run(1, triggers + "sh -c cat>@/events");
  }

  @Test
  void recordsThatAreGivenUpAndNotSavedAreAFailure() throws IOException {
    assertHas("1 records were given up and not saved", run(1, triggers + "--retries 0 false"));
    Files.delete(checkpoint());
    run(0, triggers + "--retries 0 --dead-letter-file @/dead false");
    assertEquals(1, Files.readAllLines(directory.resolve("dead")).size());
  }

  @Test
  void aHandlersClientsReachTheServerOfTheStream() throws IOException {
    Files.writeString(
        directory.resolve("app.py"),
        """
        import os
        def handler(event, context):
            with open(__file__ + ".out", "w") as out:
                out.write(os.environ.get("AWS_ENDPOINT_URL_DYNAMODB", "AWS"))
        """);
    String app = Path.of("").toAbsolutePath().relativize(directory.resolve("app")).toString();
    run(0, triggers + "--retries 0 --handler " + app + ".handler");
    assertEquals(address, Files.readString(directory.resolve("app.py.out")));
  }
}
