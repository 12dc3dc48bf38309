package dev.partita.backup.operation;

import dev.partita.backup.BackupHost;
import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.Manifest;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.RequestContext;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.io.IOException;

/** DescribeBackup. */
public final class DescribeBackup extends BackupOperation<String> {

  public DescribeBackup(BackupHost host) {
    super(host, "DescribeBackup");
  }

  @Override
  public StructureBinding<String> bind(Slots slots) {
    return slots.string("BackupArn")::require;
  }

  @Override
  protected ApiResponse run(String arn, BackupService service) throws IOException {
    return run(RequestContext.SERVICE, arn, service);
  }

  @Override
  protected ApiResponse run(RequestContext context, String arn, BackupService service)
      throws IOException {
    Manifest backup = BackupArn.parse(arn).find(context, service, /* inStore= */ false);
    return new BackupDescriptions(backup, arn, service.engine().serviceClock()).response();
  }
}
