package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import java.util.List;

/** {@code GET /_partita/cluster/balance-plan}. {@code waitingFor} is empty if a plan was made. */
public record BalancePlan(List<Step> steps, String waitingFor) implements JsonRecord {
  public record Step(String kind, String action, String reason) {}
}
