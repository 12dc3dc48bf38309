package dev.partita.engine.controlplane;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.metadata.GlobalIndexDraft;
import dev.partita.engine.metadata.IndexDraft;
import dev.partita.engine.metadata.TableSettings;
import dev.partita.model.KeySchema;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.StreamViewType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A requested table, before it has ids.
 *
 * @param stream what the records of its stream hold; null for no stream
 * @param created milliseconds since 1970
 */
public record TableDraft(
    String name,
    KeySchema keySchema,
    TableSettings settings,
    Map<String, String> tags,
    int partitionCount,
    List<IndexDraft> indexes,
    @Nullable StreamViewType stream,
    long created) {

  /** A table without indexes and stream. */
  public TableDraft(
      String name,
      KeySchema keySchema,
      TableSettings settings,
      Map<String, String> tags,
      int partitionCount,
      long created) {
    this(name, keySchema, settings, tags, partitionCount, List.of(), null, created);
  }

  /**
   * A copy in which the table and its indexes have all the partitions that their throughput needs.
   */
  public TableDraft sizedFor(Capacities.Settings limits) {
    BillingMode billing = settings.billingMode();
    return new TableDraft(
        name,
        keySchema,
        settings,
        tags,
        limits.partitionsFor(billing, settings.readCapacityUnits(), settings.writeCapacityUnits()),
        indexes.stream()
            .<IndexDraft>map(index ->
                index instanceof GlobalIndexDraft global ? global.sizedFor(limits, billing) : index)
            .toList(),
        stream,
        created);
  }
}
