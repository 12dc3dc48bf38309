package dev.partita.server.clock;

import static dev.partita.server.clock.SteppedNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import dev.partita.server.NodeConfiguration;
import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.cluster.ClusterMember;
import dev.partita.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers and clusters on machines whose clocks step. */
class ClockStepsTest {
  private static final Duration STEP = Duration.ofDays(40);
  private static final Duration DAY = Duration.ofDays(1);
  private static final String PAUSED = "partita_clock_deletion_paused";
  private static final String AHEAD = "partita_clock_machine_ahead_seconds";
  private static final String BACKUPS = "{'BackupType':'SYSTEM'}";

  @TempDir private Path directory;
  private final List<SteppedNode> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(SteppedNode::close);
  }

  private NodeConfiguration.Builder configuration(String name) {
    return NodeConfiguration.builder()
        .port(0)
        .dataDirectory(directory.resolve(name))
        .expiryPollInterval(Duration.ofMillis(50))
        .testControls(true);
  }

  private SteppedNode startServer() {
    nodes.add(new SteppedNode(configuration("single").build()));
    nodes.getFirst().start();
    return nodes.getFirst();
  }

  /** Returns the items after time to live has looked at all partitions. */
  private static String afterSweep(SteppedNode node) {
    IntStream.range(0, 12).forEach(key -> node.put("due" + key, DAY.negated()));
    return await(node::scan, items -> !items.contains("due"));
  }

  private static void assertStampedNow(String records) {
    long[] seconds =
        Pattern.compile("\"ApproximateCreationDateTime\":([\\d.E]+)")
            .matcher(records)
            .results()
            .mapToLong(match -> (long) Double.parseDouble(match.group(1)))
            .toArray();
    assertTrue(seconds.length > 0, records);
    for (long second : seconds) {
      assertTrue(Math.abs(Instant.now().getEpochSecond() - second) < 3_000, records);
    }
  }

  @Test
  void aServerDeletesNothingByAStepUntilItHasLasted() {
    SteppedNode server = startServer();
    String stream = server.createTable("items");
    server.createTable("dropped");
    server.call(
        "UpdateContinuousBackups",
        "{'TableName':'dropped','PointInTimeRecoverySpecification':"
            + "{'PointInTimeRecoveryEnabled':true}}");
    server.call("DeleteTable", "{'TableName':'dropped'}");
    server.awaitAnswer("ListBackups", BACKUPS, "AVAILABLE");
    server.put("kept", DAY);
    assertFalse(server.admin("status").contains("\"Clock\""));

    server.setError(STEP);
    assertTrue(afterSweep(server).contains("kept"));
    assertStampedNow(server.records(stream));
    assertEquals((double) STEP.toSeconds(), server.metric(AHEAD), 1);
    assertEquals(1, server.metric(PAUSED));
    String status = server.admin("status");
    assertTrue(status.contains("the machine's clock is 40d ahead of the confirmed time"), status);
    assertTrue(status.contains("because the clock stepped forward by 40d"), status);

    server.skip(Duration.ofMinutes(5));
    assertEquals(0, server.metric(AHEAD));
    assertTrue(afterSweep(server).contains("kept"));
    server.start();
    assertTrue(afterSweep(server).contains("kept"));
    assertTrue(server.records(stream).contains("kept"));
    assertTrue(server.call("ListBackups", BACKUPS).contains("dropped$DeletedTableBackup"));
    assertEquals(1, server.metric(PAUSED));

    server.skip(Duration.ofMinutes(10));
    assertEquals(0, server.metric(PAUSED));
    await(server::scan, items -> !items.contains("kept"));
    server.awaitAnswer("ListBackups", BACKUPS, "[]");
  }

  @Test
  void aStartAtAnUnexplainedTimePausesDeletionButNotTheTestControls() throws IOException {
    SteppedNode server = startServer();
    server.createTable("items");
    server.put("first", DAY);
    server.put("second", STEP.plus(DAY));
    server.close();
    server.setError(STEP);
    server.start();
    assertTrue(afterSweep(server).contains("first"));
    assertTrue(server.admin("status").contains("past the last known time"));
    server.control("expire-now", "{'TableName':'items'}");
    assertFalse(server.scan().contains("first"));

    server.close();
    Files.writeString(directory.resolve("single/CLOCK"), "damaged");
    server.start();
    assertEquals(1, server.metric(PAUSED));
    server.control("shift-clock", "{'By':'2d'}");
    await(server::scan, items -> !items.contains("second"));
  }

  @Test
  @Tag("slow")
  void aClusterFollowsTheMajorityOfItsClocks() {
    List<ClusterMember> members =
        Stream.of("a", "b", "c")
            .map(name -> ClusterMember.parse(name + "=127.0.0.1:" + FreePorts.first(2)))
            .toList();
    for (ClusterMember member : members) {
      NodeId id = member.id();
      ClusterConfiguration cluster =
          new ClusterConfiguration(new ClusterId("shop"), id, members, 3_000, DAY, null);
      nodes.add(
          new SteppedNode(configuration(id.text()).replicationGroups(3).cluster(cluster).build()));
    }
    SteppedNode first = nodes.getFirst();
    first.setError(STEP);
    nodes.stream()
        .map(node -> CompletableFuture.runAsync(node::start, Thread.ofPlatform()::start))
        .toList()
        .forEach(CompletableFuture::join);
    String stream = first.createTable("items");
    await(() -> first.metric(AHEAD), ahead -> Math.abs(ahead - (double) STEP.toSeconds()) < 60);
    await(() -> nodes.getLast().admin("cluster"), status -> status.contains("node a: the machine"));
    String healthy = "(?s).*\"Verdict\" ?: ?\"healthy\".*";
    await(
        () -> first.admin("cluster?IgnoreClocks=true"),
        status -> status.matches(healthy) && status.contains("node a: the machine"));
    assertFalse(first.admin("cluster").matches(healthy));
    String puts =
        IntStream.range(0, 12)
            .mapToObj(key -> "{'Put':{" + SteppedNode.item("kept" + key, DAY) + "}}")
            .collect(Collectors.joining(","));
    first.call("TransactWriteItems", "{'TransactItems':[" + puts + "]}");
    assertTrue(afterSweep(first).contains("\"Count\":12,"));
    assertStampedNow(first.records(stream));

    nodes.get(1).setError(STEP);
    for (SteppedNode node : nodes) {
      await(() -> node.metric(PAUSED), paused -> paused == 1);
    }
    await(() -> nodes.getLast().metric(AHEAD), ahead -> ahead < (double) -DAY.toSeconds());
    assertTrue(afterSweep(first).contains("\"Count\":12,"));
  }
}
