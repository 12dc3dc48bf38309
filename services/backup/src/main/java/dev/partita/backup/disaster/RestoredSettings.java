package dev.partita.backup.disaster;

import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.TableDetails;
import dev.partita.base.time.ConfirmedClock;
import dev.partita.engine.metadata.ContributorInsights;
import dev.partita.engine.metadata.ResourcePolicy;
import dev.partita.engine.metadata.StreamDescriptor;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.table.schema.CreateTableRequest;
import dev.partita.engine.operation.table.schema.WarmUnits;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.GlobalSecondaryIndex;
import dev.partita.model.api.ProvisionedThroughput;
import dev.partita.model.api.WarmThroughput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives a restored table its {@link TableDetails}. */
public final class RestoredSettings {
  private RestoredSettings() {}

  /** The definition with the warm throughput of the table and its indexes. */
  public static CreateTableRequest warmed(CreateTableRequest target, ArchivedTable source) {
    TableDetails details = source.details();
    if (details == null) {
      return target;
    }
    List<GlobalSecondaryIndex> globals = target.globalSecondaryIndexes();
    return new CreateTableRequest(
        target.tableName(),
        target.attributeDefinitions(),
        target.keySchema(),
        target.localSecondaryIndexes(),
        globals == null
            ? null
            : globals.stream()
                .map(index ->
                    new GlobalSecondaryIndex(
                        index.indexName(),
                        index.keySchema(),
                        index.projection(),
                        index.provisionedThroughput(),
                        index.onDemandThroughput(),
                        warm(details, index.indexName(), index.provisionedThroughput())))
                .toList(),
        target.billingMode(),
        target.provisionedThroughput(),
        target.streamSpecification(),
        target.sseSpecification(),
        target.tags(),
        target.tableClass(),
        target.deletionProtectionEnabled(),
        warm(details, TableDetails.TABLE, target.provisionedThroughput()),
        target.onDemandThroughput(),
        null,
        target.vectorIndexes());
  }

  /** At least what the throughput gives anyway, which the request may have overridden. */
  private static @Nullable WarmThroughput warm(
      TableDetails details, String index, @Nullable ProvisionedThroughput provisioned) {
    WarmThroughput stored = details.warmThroughput().get(index);
    if (stored == null) {
      return null;
    }
    WarmUnits units =
        provisioned == null
            ? WarmUnits.of(BillingMode.PAY_PER_REQUEST, 0, 0, stored)
            : WarmUnits.of(
                BillingMode.PROVISIONED,
                provisioned.readCapacityUnits(),
                provisioned.writeCapacityUnits(),
                stored);
    return new WarmThroughput(units.read(), units.write());
  }

  /** A new table with its policy and Contributor Insights, before it is stored. */
  public static TableDescriptor table(
      TableDescriptor table, ArchivedTable source, ServerIdentity identity) {
    TableDetails details = source.details();
    if (details == null) {
      return table;
    }
    Map<String, ContributorInsights> insights = new HashMap<>();
    details
        .insights()
        .forEach((index, mode) -> {
          if (index.equals(TableDetails.TABLE) || table.index(index) != null) {
            insights.put(index, new ContributorInsights(mode, table.created()));
          }
        });
    return table
        .withSettings(table.settings().withInsights(insights))
        .withPolicy(
            policy(
                details.policy(), source.arn(), identity.tableArn(table.name()), table.created()));
  }

  /** A new stream of a table with its policy and tags, before it is stored. */
  public static StreamDescriptor stream(
      StreamDescriptor stream,
      TableDetails.@Nullable StreamDetails source,
      String tableName,
      ServerIdentity identity) {
    if (source == null) {
      return stream;
    }
    String arn = identity.streamArn(tableName, stream.label());
    return stream
        .withTags(source.tags())
        .withPolicy(policy(source.policy(), source.arn(), arn, stream.created()));
  }

  /** Refuses a restore at once if it would fail at its end, when the stream is enabled. */
  public static void checkStream(ArchivedTable source, String target, ServerIdentity identity) {
    TableDetails details = source.details();
    TableDetails.StreamDetails stream = details == null ? null : details.stream();
    if (stream != null) {
      var _ = policy(stream.policy(), stream.arn(), identity.streamArn(target, "LABEL"), 0);
    }
  }

  private static @Nullable ResourcePolicy policy(
      @Nullable String document, String fromArn, String toArn, long revision) {
    return document == null
        ? null
        : new ResourcePolicy(PolicyArns.move(document, fromArn, toArn), revision);
  }

  /**
   * The time to live attribute after a disaster recovery: that of the restored time, unless it was
   * disabled afterwards or the archive {@linkplain #isLongAgo is too old}. Null for none.
   */
  public static @Nullable String timeToLive(Manifest archive, ArchivedTable last, long nowMillis) {
    String attribute = archive.table().timeToLive();
    return Objects.equals(attribute, last.timeToLive()) && !isLongAgo(archive, nowMillis)
        ? attribute
        : null;
  }

  /** A new database has no last known time, so only the archive can show a wrong clock. */
  static boolean isLongAgo(Manifest archive, long nowMillis) {
    return nowMillis - archive.asOfMillis(archive.time(), nowMillis)
        >= ConfirmedClock.HELD_STEP_MILLIS;
  }

  /** What a restore of this table does not bring back, each with what to do. */
  public static List<String> leftOut(ArchivedTable table) {
    TableDetails details = table.details();
    List<String> lines = new ArrayList<>();
    if (details != null && !details.replicas().isEmpty()) {
      lines.add(
          ("%1$s: its replicas in %2$s. It is restored as a regional table. If a replica survives,"
                  + " the two diverge: delete this table, run 'partita regions remove %3$s --table"
                  + " %1$s' there, and add the replica again")
              .formatted(
                  table.name(),
                  String.join(", ", details.replicas()),
                  StoredDatabase.region(table)));
    }
    for (String arn : details == null ? List.<String>of() : details.kinesisStreams()) {
      lines.add(
          "%s: its Kinesis destination %s. Call EnableKinesisStreamingDestination"
              .formatted(table.name(), arn));
    }
    return lines;
  }
}
