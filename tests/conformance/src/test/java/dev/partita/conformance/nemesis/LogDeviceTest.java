package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.SmallDisk;
import dev.partita.conformance.growth.Operator;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose Raft logs are on a file system of their own. */
@Tag("slow")
class LogDeviceTest {
  @Test
  void aFullLogDeviceCountsAsAFullDisk(@TempDir Path directory) throws Exception {
    try (SmallDisk disk = SmallDisk.mount(Files.createDirectory(directory.resolve("device")), 128);
        ServerCluster cluster = ServerCluster.startSteady(1, directory);
        Operator operator = new Operator(cluster)) {
      String item = "{'TableName':'items','Item':{'p':{'S':'%s'}}}";
      operator.createTable("items", "'BillingMode':'PAY_PER_REQUEST'");
      operator.call("PutItem", item.formatted("before"));
      cluster.kill(0);
      Path logs = cluster.dataDirectory(0).resolve("logs");
      Path moved = disk.directory().resolve("logs");
      assertEquals(
          0, new ProcessBuilder("mv", logs.toString(), moved.toString()).start().waitFor());
      Files.createSymbolicLink(logs, moved);
      cluster.relaunch(0);
      assertTrue(cluster.nodes().getFirst().awaitReady());
      operator.call("PutItem", item.formatted("moved"));

      Path filler = disk.directory().resolve("filler");
      disk.fill(filler, 80 << 20);
      Patience.await(
          "writes are refused",
          () ->
              operator
                  .callOnce(0, "PutItem", item.formatted("moved"))
                  .body()
                  .contains("the disk is full"));
      Files.delete(filler);
      operator.call("PutItem", item.formatted("after"));
      assertEquals(3, operator.call("Scan", "{'TableName':'items'}").get("Count").asInt());
    }
  }
}
