package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the fixtures of a built program's format: {@code .ci/upgrade fixtures PROGRAM}. Its name
 * keeps it out of ordinary test runs.
 */
class FixtureGenerator {
  @TempDir Path directory;

  @Test
  void generate() throws IOException {
    Program program = Program.released();
    int format = formatOf(program);
    assertFalse(
        Files.exists(Fixture.directory(format)),
        Fixture.directory(format) + " exists; delete it only if the format is not released");
    for (Fixture fixture : Fixture.of(format).toList()) {
      generate(fixture, program, directory.resolve(fixture.scenario().name()));
    }
    if (format >= RegionsFixture.FIRST_FORMAT) {
      new RegionsFixture(format).generate(program, directory.resolve("regions"));
    }
  }

  private int formatOf(Program program) throws IOException {
    try (Deployment server = Deployment.server(directory.resolve("empty"), 1)) {
      server.start(program);
      String version = Files.readString(server.dataDirectory(0).resolve("VERSION"));
      return Integer.parseInt(version.replaceFirst("(?s).*format=(\\d+).*", "$1"));
    }
  }

  private static void generate(Fixture fixture, Program program, Path root) throws IOException {
    Files.createDirectory(root);
    try (Deployment nodes = fixture.deployment(root)) {
      nodes.start(program);
      new SampleData(nodes.client(0)).write();
      if (fixture.format() >= 10) {
        new SampleData(nodes.client(0)).writeVectors();
      }
      if (fixture.hasArchives()) {
        new SampleData(nodes.client(0)).archive();
      }
      if (GrowthFixture.isIn(fixture, nodes)) {
        GrowthFixture.write(nodes.client(0));
      }
      // After a restart, part of the data is in data files and the rest only in the log.
      nodes.stop();
      nodes.start(program);
      if (fixture.format() > 1) {
        JsonNode split = nodes.client(0).post("test-controls/split-partitions", SampleData.ORDERS);
        assertEquals(4, split.required("SplitPartitions").asInt());
      }
      SampleData data = new SampleData(nodes.client(0));
      if (fixture.format() >= 13) {
        data.createTable("texts");
        nodes.client(0).call("PutItem", SampleData.longItemRequest("texts", 1));
      }
      data.leaveIndexesBehind();
      if (fixture.scenario().killed) {
        data.leaveTransactionPrepared();
        nodes.kill();
      } else {
        nodes.stop();
      }
      Instant time = Instant.now();
      Map<String, byte[]> files = Fixture.files(root);
      nodes.start(program);
      fixture.save(files, time, new DatabaseDump(nodes.client(0)).read());
    }
  }
}
