package dev.partita.engine.operation.table;

import dev.partita.base.Clock;
import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.controlplane.TableChange;
import dev.partita.engine.controlplane.TransitionDelay;
import dev.partita.engine.metadata.ContributorInsights;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ContributorInsightsAction;
import dev.partita.model.api.ContributorInsightsMode;
import dev.partita.model.api.Operation;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** UpdateContributorInsights. */
public final class UpdateContributorInsights
    implements Operation<UpdateContributorInsights.Request> {
  private final RequestRouter router;
  private final ControlPlane controlPlane;
  private final InsightsStatus status;

  /** What is to be counted. */
  public record Request(
      String table,
      @Nullable String index,
      ContributorInsightsAction action,
      @Nullable ContributorInsightsMode mode) {}

  public UpdateContributorInsights(RequestRouter router, ControlPlane controlPlane, Clock clock) {
    this(router, controlPlane, new InsightsStatus(TransitionDelay.NONE, clock));
  }

  public UpdateContributorInsights(
      RequestRouter router, ControlPlane controlPlane, InsightsStatus status) {
    this.router = router;
    this.controlPlane = controlPlane;
    this.status = status;
  }

  @Override
  public String name() {
    return "UpdateContributorInsights";
  }

  @Override
  public boolean changesTables() {
    return true;
  }

  @Override
  public StructureBinding<Request> bind(Slots slots) {
    Slot<String> table = slots.tableName("TableName");
    Slot<String> index = slots.string("IndexName");
    Slot<ContributorInsightsAction> action =
        slots.enumeration("ContributorInsightsAction", ContributorInsightsAction.values());
    Slot<ContributorInsightsMode> mode =
        slots.enumeration("ContributorInsightsMode", ContributorInsightsMode.values());
    return input ->
        new Request(table.require(input), index.get(input), action.require(input), mode.get(input));
  }

  @Override
  public void execute(Request request, ApiCallback callback) {
    controlPlane.submit(
        request.table, _ -> change(ExistingTables.find(router, request.table), request), callback);
  }

  private TableChange change(TableDescriptor table, Request request) {
    InsightsTarget target = new InsightsTarget(request.table, request.index);
    target.check(table);
    Map<String, ContributorInsights> insights = new HashMap<>(table.settings().insights());
    ContributorInsights present = insights.get(target.key());
    AnswerMembers answer =
        new AnswerMembers().add("TableName", table.name()).add("IndexName", request.index);
    switch (request.action) {
      case ENABLE -> {
        ContributorInsightsMode mode =
            request.mode == null
                ? ContributorInsightsMode.ACCESSED_AND_THROTTLED_KEYS
                : request.mode;
        ContributorInsights enabled =
            present != null && present.mode() == mode
                ? present
                : new ContributorInsights(mode, status.clock().wallMillis());
        insights.put(target.key(), enabled);
        answer
            .add(
                "ContributorInsightsStatus",
                present == null ? "ENABLING" : status.of(table.name(), enabled))
            .add("ContributorInsightsMode", mode);
      }
      case DISABLE -> {
        if (present != null && status.isEnabling(table.name(), present)) {
          throw ApiException.validation(
              "Table or Index is not in a valid state to update Key Access Insights:"
                  + " ContributorInsights Status must be ENABLED or FAILED to perform DISABLE"
                  + " operation.");
        }
        insights.remove(target.key());
        answer.add("ContributorInsightsStatus", present == null ? "DISABLED" : "DISABLING");
      }
    }
    return new TableChange(table.withSettings(table.settings().withInsights(insights)), answer);
  }
}
