package dev.partita.access.resource;

import dev.partita.engine.metadata.ResourcePolicy;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.iam.Policy;
import dev.partita.iam.PolicyKind;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The resource policies that are stored in one region. */
public record CatalogPolicies(TableCatalog catalog, ServerIdentity identity) {
  private static final String OF_DELETED_TABLE =
      " (its table is deleted, so it expires within 24 hours)";

  /** Parses them one by one. Each is named by the ARN of its table or stream. */
  public Stream<Policy> all() {
    return Stream.concat(
        catalog.tables().values().stream().flatMap(table -> of(table, "")),
        catalog.deletedTables().all().stream()
            .flatMap(deleted -> of(deleted.table(), OF_DELETED_TABLE)));
  }

  private Stream<Policy> of(TableDescriptor table, String remark) {
    return Stream.concat(
        parse(table.policy(), identity.tableArn(table.name())),
        table.derived().streams().stream()
            .flatMap(stream ->
                parse(stream.policy(), identity.streamArn(table.name(), stream.label()) + remark)));
  }

  private static Stream<Policy> parse(@Nullable ResourcePolicy stored, String name) {
    return stored == null
        ? Stream.empty()
        : Stream.of(Policy.stored(PolicyKind.RESOURCE, name, stored.document()));
  }
}
