package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import java.util.List;

/** {@code POST /_partita/cluster/verify}. */
public record VerificationReport(List<Group> groups) implements JsonRecord {

  /**
   * The comparison of one group's replicas.
   *
   * @param outcome EQUAL, INCOMPLETE, MINORITY_DIFFERS or NO_MAJORITY
   * @param equal the nodes that agree
   * @param differing the nodes that differ from the majority; without one, all that were compared
   * @param bytes how much of each replica was read
   * @param problems the differences, and what could not be compared
   */
  public record Group(
      long group,
      String outcome,
      List<String> equal,
      List<String> differing,
      long bytes,
      List<String> problems) {}
}
