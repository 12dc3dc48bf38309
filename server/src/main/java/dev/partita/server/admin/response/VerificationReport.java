package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;

import dev.partita.json.RecordCodec;
import java.util.List;

/** {@code POST /_partita/cluster/verify}. */
public record VerificationReport(List<Group> groups) {
  public static final RecordCodec<VerificationReport> CODEC =
      new RecordCodec<>(json ->
          new VerificationReport(
              json.member("Groups", listOf(Group.CODEC), VerificationReport::groups)));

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
      List<String> problems) {
    static final RecordCodec<Group> CODEC =
        new RecordCodec<>(json ->
            new Group(
                json.member("Group", NUMBER, Group::group),
                json.member("Outcome", TEXT, Group::outcome),
                json.member("Equal", listOf(TEXT), Group::equal),
                json.member("Differing", listOf(TEXT), Group::differing),
                json.member("Bytes", NUMBER, Group::bytes),
                json.member("Problems", listOf(TEXT), Group::problems)));
  }
}
