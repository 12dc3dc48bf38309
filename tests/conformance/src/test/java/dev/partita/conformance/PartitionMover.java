package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.growth.Operator;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * Moves the partitions of a single server through its admin API.
 *
 * @param groups how many the server has
 * @param get returns the response for a path
 * @param post returns the response for a path and a body
 */
public record PartitionMover(int groups, UnaryOperator<String> get, BinaryOperator<String> post) {
  static PartitionMover of(Server server, int groups) {
    Admin admin = new Admin(server);
    return new PartitionMover(
        groups, path -> body(admin.get(path)), (path, body) -> body(admin.post(path, body)));
  }

  private static String body(RawClient.Answer answer) {
    assertEquals(200, answer.status(), answer::text);
    return answer.text();
  }

  private JsonNode read(String path) {
    return new Operator.Response(200, get.apply(path)).json();
  }

  /** After earlier moves, starts to move all partitions of a table and of its indexes. */
  public void start(String table) {
    await();
    for (var partition : Operator.partitions(read("cluster/partitions?TableName=" + table))) {
      String body = Operator.move(partition, partition.group() % groups + 1);
      var _ = post.apply("cluster/move", body.replace('\'', '"'));
    }
  }

  /** Waits until no move is left; none may have been abandoned. */
  public void await() {
    Patience.await(
        () -> "no move is left: " + read("cluster/moves"),
        () -> read("cluster/moves").required("Moves").isEmpty());
    for (JsonNode ending : read("cluster/moves").required("Ended")) {
      assertEquals("COMPLETED", ending.required("Result").asText(), ending::toString);
    }
  }
}
