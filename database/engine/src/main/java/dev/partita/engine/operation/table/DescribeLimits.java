package dev.partita.engine.operation.table;

import dev.partita.engine.capacity.Capacities;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.Operation;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;

/** DescribeLimits: the default quotas of an account on AWS. */
public final class DescribeLimits implements Operation<DescribeLimits.Request> {
  /** Has no members. */
  public record Request() {}

  @Override
  public String name() {
    return "DescribeLimits";
  }

  @Override
  public StructureBinding<Request> bind(Slots slots) {
    return input -> new Request();
  }

  @Override
  public void execute(Request request, ApiCallback callback) {
    callback.completed(
        new AnswerMembers()
            .add("AccountMaxReadCapacityUnits", Capacities.ACCOUNT_UNITS_MAX)
            .add("AccountMaxWriteCapacityUnits", Capacities.ACCOUNT_UNITS_MAX)
            .add("TableMaxReadCapacityUnits", Capacities.TABLE_UNITS_MAX)
            .add("TableMaxWriteCapacityUnits", Capacities.TABLE_UNITS_MAX));
  }
}
