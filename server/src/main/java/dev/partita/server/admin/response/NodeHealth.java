package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.FLAG;
import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;

import dev.partita.json.RecordCodec;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node of a cluster reports about its ability to serve.
 *
 * @param notReady the reason that its readiness probe gives; null if it is ready
 * @param brokenLinks the ports of other nodes that it fails to reach
 * @param unreachable the nodes that it knows to be running, although it fails to reach their peer
 *     port
 * @param duplicates one sentence for each node name that two processes have recently claimed
 */
public record NodeHealth(
    @Nullable String notReady,
    boolean isDiskFull,
    List<Link> brokenLinks,
    List<String> unreachable,
    List<Certificate> certificates,
    List<String> duplicates,
    Map<String, Object> unknown) {
  public static final RecordCodec<NodeHealth> CODEC =
      new RecordCodec<>(json ->
          new NodeHealth(
              json.optional("NotReady", TEXT, NodeHealth::notReady),
              json.member("DiskFull", FLAG, NodeHealth::isDiskFull),
              json.member("BrokenLinks", listOf(Link.CODEC), NodeHealth::brokenLinks),
              json.member("Unreachable", listOf(TEXT), NodeHealth::unreachable),
              json.member("Certificates", listOf(Certificate.CODEC), NodeHealth::certificates),
              json.member("Duplicates", listOf(TEXT), NodeHealth::duplicates),
              json.unknown(NodeHealth::unknown)));

  /**
   * A port of another node.
   *
   * @param port {@code peer} or {@code raft}
   */
  public record Link(String to, String port, String reason) {
    static final RecordCodec<Link> CODEC =
        new RecordCodec<>(json ->
            new Link(
                json.member("To", TEXT, Link::to),
                json.member("Port", TEXT, Link::port),
                json.member("Reason", TEXT, Link::reason)));
  }

  /**
   * A certificate in use.
   *
   * @param use to whom it is shown: {@code nodes}, {@code clients}, {@code dax} or {@code regions}
   * @param daysLeft whole days; negative once it has expired
   * @param reloadProblem why the present files are unusable; null if they are not, and for regions
   */
  public record Certificate(String use, long daysLeft, @Nullable String reloadProblem) {
    static final RecordCodec<Certificate> CODEC =
        new RecordCodec<>(json ->
            new Certificate(
                json.member("Use", TEXT, Certificate::use),
                json.member("DaysLeft", NUMBER, Certificate::daysLeft),
                json.optional("ReloadProblem", TEXT, Certificate::reloadProblem)));

    /** One without a known problem. */
    public Certificate(String use, long daysLeft) {
      this(use, daysLeft, null);
    }
  }
}
