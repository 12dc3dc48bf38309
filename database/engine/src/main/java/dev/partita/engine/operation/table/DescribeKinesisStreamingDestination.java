package dev.partita.engine.operation.table;

import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.Operation;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.List;

/**
 * DescribeKinesisStreamingDestination of an engine without the backup service, which has no
 * destinations. A server replaces it with {@code backup.kinesis.DescribeDestination}.
 */
public final class DescribeKinesisStreamingDestination implements Operation<String> {
  private final RequestRouter router;

  public DescribeKinesisStreamingDestination(RequestRouter router) {
    this.router = router;
  }

  @Override
  public String name() {
    return "DescribeKinesisStreamingDestination";
  }

  @Override
  public StructureBinding<String> bind(Slots slots) {
    Slot<String> tableName = slots.tableName("TableName");
    return tableName::require;
  }

  @Override
  public void execute(String tableName, ApiCallback callback) {
    TableDescriptor table = ExistingTables.find(router, tableName);
    callback.completed(
        new AnswerMembers()
            .add("TableName", table.name())
            .addStructures("KinesisDataStreamDestinations", List.of()));
  }
}
