package dev.partita.backup.restore;

import dev.partita.backup.BackupHost;
import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.RecoveryWindow;
import dev.partita.backup.archive.TableDetails;
import dev.partita.backup.disaster.StoredDatabase;
import dev.partita.backup.job.EngineAccess;
import dev.partita.engine.metadata.ResourcePolicy;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.RequestContext;
import dev.partita.model.api.Tag;
import dev.partita.model.permission.SourceTable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds and authorizes the sources of restores outside this region. Every method may block.
 *
 * @param served the regions of this process
 * @param linked the regions that other servers are known to have
 * @param authorizer throws an {@link ApiException} if the caller may not read the table
 */
public record RestoreSources(
    Map<String, BackupHost> served,
    List<String> linked,
    BiConsumer<RequestContext, SourceTable> authorizer) {
  /** For an engine without regions and access control, which denies verified callers. */
  public static final RestoreSources NONE =
      new RestoreSources(
          Map.of(),
          List.of(),
          (context, _) -> {
            if (context instanceof RequestContext.Verified) {
              throw BackupOperation.error(
                  ErrorType.ACCESS_DENIED, "This server has no access control");
            }
          });

  /** A table with its present settings, and the times to which it can be restored. */
  public record Source(ArchivedTable table, RecoveryWindow window) {}

  /**
   * A table of this process, with its pending changes uploaded if the restore needs them.
   *
   * @param millis the time to restore; null for the latest
   */
  public static Source live(BackupService owner, String name, @Nullable Long millis)
      throws IOException {
    EngineAccess engine = owner.engine();
    TableDescriptor table = engine.table(name);
    RecoveryWindow window = owner.archives().window(table);
    if (millis == null || millis > window.latestMillis()) {
      owner.archives().now(engine.feed(table));
      window = owner.archives().window(table);
    }
    return new Source(ArchivedTable.of(table, engine.identity(), 0, 0), window);
  }

  /**
   * Authorizes and returns a table whose ARN names another region. As in all operations, the ARN
   * means the local table if the caller signed for that region and it is not configured.
   */
  public Source find(
      RequestContext context,
      BackupService service,
      String region,
      String name,
      @Nullable Long millis)
      throws IOException {
    BackupHost sibling = served.get(region);
    if (sibling == null && (linked.contains(region) || !region.equals(context.region()))) {
      BackupAdmin.Stored stored = new BackupAdmin(service).stored();
      List<StoredDatabase> databases =
          StoredDatabase.all(service.databases(), service.archives(), stored.archives()).stream()
              .filter(each -> !each.isOwn() && each.region().equals(region))
              .toList();
      String arn =
          new ServerIdentity(region, service.engine().identity().accountId()).tableArn(name);
      StoredTable table = new StoredTable(arn, databases, stored.problems());
      authorize(context, arn, table.settings(), /* keepsPolicy= */ false);
      return table.source(service);
    }
    BackupService owner = sibling == null ? service : sibling.service();
    authorizeLive(context, owner.engine(), name, /* keepsPolicy= */ false);
    return live(owner, name, millis);
  }

  /** Authorizes the restore of another database's archive, by the last policy of its table. */
  public void authorizeArchive(RequestContext context, BackupService service, Manifest archive)
      throws IOException {
    ArchivedTable table = archive.table();
    BackupHost sibling = served.get(StoredDatabase.region(table));
    TableDescriptor live = sibling == null ? null : sibling.engine().catalog().find(table.name());
    if (sibling != null && live != null && live.uuid().equals(table.uuid())) {
      authorizeLive(context, sibling.engine(), table.name(), /* keepsPolicy= */ true);
    } else {
      authorize(
          context, table.arn(), service.databases().lastSettings(archive), /* keepsPolicy= */ true);
    }
  }

  private void authorizeLive(
      RequestContext context, EngineAccess owner, String name, boolean keepsPolicy) {
    TableDescriptor table = owner.catalog().find(name);
    ResourcePolicy policy = table == null ? null : table.policy();
    authorizer.accept(
        context,
        new SourceTable(
            owner.identity().tableArn(name),
            table == null ? Map.of() : table.tags(),
            policy == null ? null : policy.document(),
            /* sharesIdentities= */ true,
            keepsPolicy));
  }

  private void authorize(
      RequestContext context, String arn, @Nullable ArchivedTable table, boolean keepsPolicy) {
    TableDetails details = table == null ? null : table.details();
    List<Tag> tags = table == null ? null : table.definition().tags();
    authorizer.accept(
        context,
        new SourceTable(
            arn,
            tags == null ? Map.of() : tags.stream().collect(Collectors.toMap(Tag::key, Tag::value)),
            details == null ? null : details.policy(),
            /* sharesIdentities= */ false,
            keepsPolicy));
  }
}
