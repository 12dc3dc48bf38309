package dev.partita.engine.operation.table;

import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.Operation;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;

/** DescribeTable. */
public final class DescribeTable implements Operation<String> {
  private final RequestRouter router;
  private final TableDescriptions descriptions;

  public DescribeTable(RequestRouter router, TableDescriptions descriptions) {
    this.router = router;
    this.descriptions = descriptions;
  }

  @Override
  public String name() {
    return "DescribeTable";
  }

  @Override
  public StructureBinding<String> bind(Slots slots) {
    Slot<String> tableName = slots.tableName("TableName");
    return tableName::require;
  }

  @Override
  public void execute(String tableName, ApiCallback callback) {
    TableDescriptor table = ExistingTables.find(router, tableName);
    descriptions.count(
        tableName,
        callback,
        counts ->
            callback.completed(new AnswerMembers().add("Table", descriptions.of(table, counts))));
  }
}
