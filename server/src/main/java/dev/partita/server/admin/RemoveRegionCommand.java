package dev.partita.server.admin;

import dev.partita.global.control.GlobalTableControl;
import dev.partita.server.admin.response.RegionResponses.Removal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** {@code POST regions/remove}: removes a lost region from global tables. */
public final class RemoveRegionCommand {

  private static final int CONFLICT = 409;
  private static final int UNAVAILABLE = 503;

  private final GlobalTableControl control;

  /** The command of the region that {@code control} belongs to. */
  public RemoveRegionCommand(GlobalTableControl control) {
    this.control = control;
  }

  void addTo(Map<String, AdminCommand> byName) {
    byName.put("regions/remove", AdminCommand.post(this::remove, "Region", "TableName", "Force"));
  }

  private void remove(AdminParameters parameters, AdminReply reply) throws AdminException {
    String region = parameters.text("Region");
    String table =
        parameters.optionalText("TableName") == null ? null : parameters.text("TableName");
    if (!isForced(parameters) && control.isReachable(region)) {
      throw new AdminException(
          CONFLICT,
          region
              + " is reachable. Delete or disassociate its replicas with UpdateTable, which loses"
              + " no writes, or add --force (Force over HTTP)");
    }
    CompletableFuture<List<String>> removed;
    try {
      removed = control.removeRegion(region, table);
    } catch (IllegalArgumentException ownRegion) {
      throw AdminException.badRequest(String.valueOf(ownRegion.getMessage()));
    }
    var _ =
        removed.whenComplete((tables, failure) -> {
          if (failure == null) {
            reply.done(new Removal(region, tables).toTree());
          } else {
            reply.failed(UNAVAILABLE, "failed to remove the region: " + failure.getMessage());
          }
        });
  }

  private static boolean isForced(AdminParameters parameters) throws AdminException {
    return switch (Objects.requireNonNullElse(parameters.optionalText("Force"), "false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw AdminException.badRequest("Force must be true or false");
    };
  }
}
