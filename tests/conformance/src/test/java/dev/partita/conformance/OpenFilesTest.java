package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests a server on a system with a low limit on open files. */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "is about the files of one process")
@Tag("slow")
class OpenFilesTest {
  private static final int FILES_MAX = 1024;
  private static final int WRITES = 120;
  private static final String LARGE = "x".repeat(390_000);

  private static int put(WireConnection connection, int id) throws IOException {
    connection.send(
        WireConnection.request(
            "PutItem",
            "{\"TableName\":\"kept\",\"Item\":{\"p\":{\"N\":\"%d\"},\"v\":{\"S\":\"%s\"}}}"
                .formatted(id, LARGE)));
    return connection.receive().status();
  }

  @Test
  void idleConnectionsTakeNeitherTheFilesOfTheStoreNorThePlaceOfOthers(@TempDir Path directory)
      throws Exception {
    List<WireConnection> idle = new ArrayList<>();
    try (ServerProcess server =
            ServerProcess.startWithOpenFiles(FILES_MAX, directory.resolve("data"));
        RawClient client = new RawClient(server.address());
        WireConnection writer = new WireConnection(server.address())) {
      assertTrue(
          server.output().stream().anyMatch(line -> line.contains("ulimit -n")),
          () -> server.output().toString());
      client.post(
          "CreateTable",
          "{'TableName':'kept','BillingMode':'PAY_PER_REQUEST',"
              + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'N'}],"
              + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}");
      assertEquals(200, put(writer, 0));
      for (int i = 0; i < FILES_MAX + 100; i++) {
        idle.add(new WireConnection(server.address()));
      }
      // Enough writes for new logs and data files.
      for (int i = 1; i <= WRITES; i++) {
        assertEquals(200, put(writer, i), () -> server.output().toString());
      }
      int status = 503;
      while (status == 503) {
        try (WireConnection next = new WireConnection(server.address())) {
          status = put(next, 0);
        } catch (IOException refused) {
          Thread.sleep(100);
        }
      }
      assertEquals(200, status);
      assertTrue(server.isAlive());
    } finally {
      for (WireConnection connection : idle) {
        connection.close();
      }
    }
  }
}
