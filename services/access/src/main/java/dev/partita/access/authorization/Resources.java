package dev.partita.access.authorization;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.partita.access.resource.ResourceArn;
import dev.partita.engine.metadata.DeletedTable;
import dev.partita.engine.metadata.ResourcePolicy;
import dev.partita.engine.metadata.StreamDescriptor;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.iam.Policy;
import dev.partita.iam.PolicyKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the canonical ARN, tags and policy of what a request names. It need not exist. */
final class Resources {
  private static final int CACHED_POLICY_CHARS_MAX = 2 << 20;

  /** The minimum weight of a policy, for the selections that it caches. */
  private static final int POLICY_WEIGHT_MIN = 1_024;

  private final TableCatalog catalog;
  private final ServerIdentity identity;

  /** Keys are compared by identity, and an entry ends with the descriptor that holds its key. */
  private final Cache<ResourcePolicy, Policy> compiled =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .weakKeys()
          .maximumWeight(CACHED_POLICY_CHARS_MAX)
          .<ResourcePolicy, Policy>weigher(
              (stored, _) -> Math.max(POLICY_WEIGHT_MIN, stored.document().length()))
          .build();

  Resources(TableCatalog catalog, ServerIdentity identity) {
    this.catalog = catalog;
    this.identity = identity;
  }

  ServerIdentity identity() {
    return identity;
  }

  @Nullable TableDescriptor find(String table) {
    return catalog.find(table);
  }

  /** Whether an ARN belongs to a table that is encrypted with the key that AWS manages. */
  boolean hasAwsManagedKey(String arn) {
    ResourceArn parsed = ResourceArn.parse(arn);
    String name = parsed == null ? null : parsed.table();
    TableDescriptor table = name == null ? null : catalog.find(name);
    String key = table == null ? null : table.settings().kmsMasterKeyArn();
    return key != null && key.endsWith(":alias/aws/dynamodb");
  }

  Resource table(String name, @Nullable String index) {
    return table(name, catalog.find(name), index);
  }

  /** A table, or one of its indexes, which has the table's tags and policy. */
  Resource table(String name, @Nullable TableDescriptor table, @Nullable String index) {
    String tableArn = identity.tableArn(name);
    String arn = index == null ? tableArn : identity.indexArn(name, index);
    return table == null
        ? Resource.bare(arn)
        : new Resource(arn, table.tags(), policy(table.policy(), tableArn));
  }

  /** A stream has its own tags and policy, also after its table was deleted. */
  Resource stream(String tableName, String label) {
    String arn = identity.streamArn(tableName, label);
    List<StreamDescriptor> streams = new ArrayList<>();
    TableDescriptor table = catalog.find(tableName);
    if (table != null) {
      streams.addAll(table.derived().streams());
    }
    for (DeletedTable deleted : catalog.deletedTables().named(tableName)) {
      streams.addAll(deleted.streams());
    }
    for (StreamDescriptor stream : streams) {
      if (stream.label().equals(label)) {
        return new Resource(arn, stream.tags(), policy(stream.policy(), arn));
      }
    }
    return Resource.bare(arn);
  }

  /** The resource of an ARN, whatever its partition, region and account. */
  Resource of(ResourceArn arn) {
    String table = arn.table();
    if (table != null && arn.kind().isEmpty()) {
      return table(table, null);
    }
    if (table != null && arn.kind().equals("index")) {
      return table(table, arn.id());
    }
    if (table != null && arn.kind().equals("stream")) {
      return stream(table, arn.id());
    }
    return Resource.bare(arn("dynamodb", arn.path()));
  }

  /** An ARN of this region and account. */
  String arn(String service, String path) {
    return "arn:aws:" + service + ":" + identity.region() + ":" + identity.accountId() + ":" + path;
  }

  /** The pattern that starting and listing bulk operations are authorized on. */
  String bulkOperations() {
    return arn("dynamodb", "bulk-operation/*");
  }

  /** The pattern that ListStreams and ListBackups are authorized on. */
  Resource listing(@Nullable String table, String kind) {
    return Resource.bare(identity.tableArn(table == null ? "*" : table) + "/" + kind + "/*");
  }

  private @Nullable Policy policy(@Nullable ResourcePolicy stored, String arn) {
    return stored == null
        ? null
        : compiled.get(stored, _ -> Policy.stored(PolicyKind.RESOURCE, arn, stored.document()));
  }
}
