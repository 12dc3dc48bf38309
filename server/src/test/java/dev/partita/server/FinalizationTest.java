package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Format;
import dev.partita.base.Formats;
import dev.partita.base.Version;
import dev.partita.server.setting.Settings;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes of a cluster are upgraded one by one to a version with another format. */
class FinalizationTest extends VersionedCluster {
  private static final Formats OLD = Formats.CURRENT;
  private static final Formats NEW = new Formats(OLD.newest(), OLD.newest() + 1);

  /** The answer to {@code partita cluster finalize}. A node that has just begun may not answer. */
  private String finalizeAt(String node) throws Exception {
    while (true) {
      String answer = send(node, "POST", "cluster/finalize").toString();
      if (!answer.contains("no node leads") && !answer.contains("no answer from")) {
        return answer;
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  private String nextStepWhenHealthy(String node) throws Exception {
    while (true) {
      Map<?, ?> report = send(node, "GET", "cluster?Brief=true&IgnoreClocks=true");
      if ("healthy".equals(report.get("Verdict"))) {
        return report.get("NextStep").toString();
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  @Test
  @Tag("slow")
  void aNewFormatIsWrittenOnceAllNodesReadIt() throws Exception {
    found(OLD);
    assertEquals("{}", finalizeAt("a"));
    restart("c", NEW);
    awaitFormat("c", OLD.newest());
    String refusal = finalizeAt("c");
    assertTrue(
        refusal.contains("an older version runs on a, b: it reads format " + OLD.newest()),
        refusal);

    restart("b", NEW);
    assertEquals("none; one node at a time may be stopped", nextStepWhenHealthy("b"));
    restart("a", NEW);
    assertEquals(
        "finalize, unless you may roll back; one node at a time may be stopped",
        nextStepWhenHealthy("b"));
    assertEquals("{}", finalizeAt("b"));
    for (String node : nodes.keySet()) {
      awaitFormat(node, NEW.newest());
    }
    assertEquals("none; one node at a time may be stopped", nextStepWhenHealthy("b"));

    stop("a");
    StorageException atStart = assertThrows(StorageException.class, () -> start("a", OLD));
    String version =
        "this version reads %d: use Partita %s".formatted(OLD.newest(), Version.text());
    assertTrue(atStart.getMessage().contains(version), atStart.getMessage());
    StorageException atJoining = assertThrows(StorageException.class, () -> start("d", OLD));
    assertEquals(
        "cluster shop has format " + NEW.newest() + ", and " + version, atJoining.getMessage());
    start("d", NEW);
    awaitFormat("d", NEW.newest());
  }

  @Test
  @Tag("slow")
  void entriesRepeatTheirImagesUntilTheClusterIsFinalized() throws Exception {
    int before = Format.IMAGE_REFERENCES.number() - 1;
    found(new Formats(before, before));
    createTable("a");
    for (String node : List.of("a", "b", "c")) {
      restart(node, Formats.CURRENT);
    }
    assertEquals(2, loggedCopies("mixed"));

    assertEquals("{}", finalizeAt("a"));
    for (String node : nodes.keySet()) {
      awaitFormat(node, Format.NEWEST.number());
    }
    assertEquals(1, loggedCopies("finalized"));
  }

  /** Puts an item, and counts its text in the logs of a node that has it. */
  private long loggedCopies(String key) throws Exception {
    String text = "[" + (key + " ").repeat(50) + "]";
    String item = "{'p':{'S':'%s'},'text':{'S':'%s'}}".formatted(key, text);
    call("a", "PutItem", "{'TableName':'notes','Item':%s}".formatted(item));
    long most = 0;
    for (String node : nodes.keySet()) {
      try (Stream<Path> files = Files.walk(directory.resolve(node).resolve("logs"))) {
        long copies = 0;
        for (Path file : files.filter(path -> path.toString().contains("/log_")).toList()) {
          String log = Files.readString(file, StandardCharsets.ISO_8859_1);
          copies += Pattern.compile(text, Pattern.LITERAL).matcher(log).results().count();
        }
        most = Math.max(most, copies);
      }
    }
    return most;
  }

  @Test
  @Tag("slow")
  void aNodeThatIsDownIsNamed() throws Exception {
    found(NEW);
    awaitFormat("a", NEW.newest());
    stop("c");
    String refusal = "";
    while (!refusal.contains("no answer from c: ")) {
      refusal = send("a", "POST", "cluster/finalize").toString();
    }
  }

  @Test
  @Tag("slow")
  void aNewClusterPartitionsIndexesAtOnce() throws Exception {
    found(Formats.CURRENT);
    for (String name : nodes.keySet()) {
      assertTrue(writesPartitionedFiles(name), name);
    }
  }

  @Test
  void aNewServerPartitionsIndexesAtOnce() throws IOException {
    TestNodes.start(
            NodeConfiguration.builder()
                .set(Settings.PORT, 0)
                .dataDirectory(directory.resolve("new"))
                .build())
        .close();
    assertTrue(writesPartitionedFiles("new"));
  }

  /** By the options that RocksDB recorded last for the first data group. */
  private boolean writesPartitionedFiles(String name) throws IOException {
    Path group = directory.resolve(name).resolve("groups/1");
    String generation = Files.readAllLines(group.resolve("CURRENT")).getFirst().split("=", -1)[1];
    try (Stream<Path> files = Files.list(group.resolve(generation))) {
      Path options =
          files
              .filter(file -> file.getFileName().toString().matches("OPTIONS-\\d+"))
              .max(Comparator.naturalOrder())
              .orElseThrow();
      return Files.readString(options).contains("partition_filters=true");
    }
  }

  @Test
  void aServerWithoutAClusterUsesTheNewestFormat() throws IOException {
    NodeConfiguration.Builder alone =
        NodeConfiguration.builder().set(Settings.PORT, 0).dataDirectory(directory.resolve("alone"));
    TestNodes.start(alone.formats(OLD).build()).close();
    TestNodes.start(alone.formats(NEW).build()).close();
    assertThrows(StorageException.class, () -> TestNodes.start(alone.formats(OLD).build()));
  }
}
