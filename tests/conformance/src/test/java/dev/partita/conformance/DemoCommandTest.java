package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/** Tests {@code partita demo}: runs the printed commands in a shell. */
@ExtendWith(SharedServer.class)
class DemoCommandTest {
  private final Server server;
  private final Path partita;

  DemoCommandTest(Server server, @TempDir Path directory) {
    this.server = server;
    this.partita = directory.resolve("partita");
  }

  @BeforeEach
  void makeProgram() throws IOException {
    String command = String.join("' '", CommandRun.command());
    Files.writeString(partita, "#!/bin/sh\nexec '" + command + "' \"$@\"\n");
    Files.setPosixFilePermissions(partita, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private CommandRun shell(String command) throws Exception {
    return CommandRun.of(new ProcessBuilder("sh", "-c", command), environment(), "");
  }

  private Map<String, String> environment() {
    return Map.of(
        "AWS_ENDPOINT_URL", server.address().toString(), "PARTITA_COMMAND", partita.toString());
  }

  /** Lets the shell parse a command of partita, and runs it in this JVM. */
  private CommandRun paste(String command) throws Exception {
    CommandRun words = shell("printf '%s\\0'" + command.substring(partita.toString().length()));
    assertEquals(0, words.exitCode(), words.output());
    String text = words.output();
    return LocalCommand.run(environment(), text.substring(0, text.length() - 1).split("\0", -1));
  }

  /** The commands in the output, each with its continuation lines. */
  private static List<String> commands(String output, String program) {
    List<String> commands = new ArrayList<>();
    for (String line : output.lines().toList()) {
      if (!commands.isEmpty() && commands.getLast().endsWith("\\")) {
        commands.add(commands.removeLast() + "\n" + line);
      } else if (line.startsWith(program)) {
        commands.add(line);
      }
    }
    return commands;
  }

  @Test
  void everyCommandWorksWhenItIsPastedAndASecondRunChangesNothing() throws Exception {
    CommandRun demo = shell(partita + " demo --table shop_sql");
    assertEquals(0, demo.exitCode(), demo.output());
    assertTrue(demo.output().contains("table shop_sql made, with "), demo.output());
    List<String> commands = commands(demo.output(), partita.toString());
    assertEquals(11, commands.size(), demo.output());
    String triggers = commands.removeLast();
    assertTrue(triggers.endsWith(" triggers --table shop_sql cat"), triggers);
    for (String command : commands) {
      CommandRun pasted = paste(command);
      assertEquals(0, pasted.exitCode(), () -> command + "\n" + pasted.output());
      assertTrue(pasted.output().contains(" capacity unit"), pasted.output());
      assertFalse(pasted.output().contains("\n0 items"), () -> command + "\n" + pasted.output());
    }
    // The order was shipped above, so it is no longer in the sparse index.
    assertFalse(paste(commands.get(5)).output().contains("CUSTOMER#ada"));

    CommandRun again = paste(partita + " demo --table shop_sql");
    assertTrue(again.output().contains("was there; 0 items were missing"), again.output());
    assertFalse(shell(commands.get(5)).output().contains("CUSTOMER#ada"));
  }

  @Test
  @Tag("slow")
  void theCommandsOfTheAwsCliWorkToo() throws Exception {
    assumeTrue(shell("command -v aws").exitCode() == 0, "there is no AWS CLI");
    CommandRun demo = paste(partita + " demo --table shop_aws --aws-cli");
    assertEquals(0, demo.exitCode(), demo.output());
    List<String> exports = commands(demo.output(), "export ");
    List<String> commands = commands(demo.output(), "aws ");
    assertEquals(10, commands.size(), demo.output());
    for (String command : commands) {
      CommandRun pasted = shell(String.join("\n", exports) + "\n" + command);
      assertEquals(0, pasted.exitCode(), () -> command + "\n" + pasted.output());
      assertFalse(pasted.output().contains("\"Count\": 0"), pasted.output());
    }
  }

  @Test
  void aTableOfSomebodyElseIsLeftAlone() throws Exception {
    server.sdk().createTable(Tables.request("shop_other", ScalarAttributeType.S).build());
    CommandRun demo = paste(partita + " demo --table shop_other");
    assertEquals(1, demo.exitCode(), demo.output());
    assertTrue(
        demo.output().contains("there is a table shop_other that is not the demo's"),
        demo.output());
  }
}
