package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /_partita/cluster}.
 *
 * @param format the format that the cluster writes
 * @param groups empty from a node that is too old to report them
 * @param backlogs null if no node reports one
 * @param verdict empty from a node that is too old to give one
 * @param tolerance null from a node that is too old to report it
 */
public record ClusterReport(
    long format,
    List<Member> nodes,
    List<GroupState> groups,
    @Inline Activity activity,
    @Nullable List<Backlog> backlogs,
    String verdict,
    List<String> problems,
    String nextStep,
    @Nullable Tolerance tolerance)
    implements JsonRecord {

  /**
   * Which further loss the cluster would survive.
   *
   * @param survives in words
   * @param criticalNodes the responding nodes without which some group has no quorum
   * @param criticalZones the same for zones
   */
  public record Tolerance(String survives, List<String> criticalNodes, List<String> criticalZones)
      implements JsonRecord {}

  /**
   * A node of the cluster.
   *
   * @param address where the other nodes reach it
   * @param replicasMax how many replicas of data groups its memory allows; 0 if not known
   * @param status null if it does not respond
   */
  public record Member(
      String node,
      String zone,
      String state,
      String address,
      long replicasMax,
      @Nullable NodeStatus status) {}
}
