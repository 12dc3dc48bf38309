package dev.partita.backup.operation;

import dev.partita.backup.BackupHost;
import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.sharing.StrayStoreException;
import dev.partita.backup.store.MissingFolderException;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.io.IOException;

/** CreateBackup. */
public final class CreateBackup extends BackupOperation<CreateBackup.Request> {
  record Request(String table, String name) {}

  public CreateBackup(BackupHost host) {
    super(host, "CreateBackup");
  }

  @Override
  public StructureBinding<Request> bind(Slots slots) {
    Slot<String> table = slots.tableName("TableName");
    Slot<String> name = slots.string("BackupName");
    return input -> new Request(table.require(input), name.require(input));
  }

  @Override
  protected ApiResponse run(Request request, BackupService service) throws IOException {
    TableDescriptor table = service.engine().table(request.table);
    service.prepare();
    checkFolder(service);
    service.encryption().checkWritable();
    Manifest backup = service.archiver().backUp(table, request.name);
    service.archives().awaitBriefly(backup.id(), backup.time());
    return new AnswerMembers()
        .add("BackupDetails", new BackupDescriptions(backup, service).details());
  }

  /** A backup outlasts an outage of S3, but a missing or wrong folder needs an operator. */
  private static void checkFolder(BackupService service) throws IOException {
    if (service.stores().archive().isLocal()) {
      try {
        var _ = service.databases().list();
      } catch (MissingFolderException | StrayStoreException wrong) {
        throw new PermanentFailure(String.valueOf(wrong.getMessage()));
      }
    }
  }
}
