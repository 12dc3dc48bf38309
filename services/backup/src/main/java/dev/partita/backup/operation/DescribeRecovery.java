package dev.partita.backup.operation;

import dev.partita.backup.BackupHost;
import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.Recovery;
import dev.partita.backup.archive.RecoveryWindow;
import dev.partita.backup.job.EngineAccess;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.table.DescribeContinuousBackups;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * DescribeContinuousBackups. Tables without recovery are described without starting the service.
 */
public final class DescribeRecovery extends BackupOperation<String> {
  private final EngineAccess engine;
  private final DescribeContinuousBackups disabled;

  public DescribeRecovery(BackupHost host) {
    super(host, "DescribeContinuousBackups");
    this.engine = host.engine();
    this.disabled = new DescribeContinuousBackups(engine.router(), engine.clock());
  }

  @Override
  public boolean changesTables() {
    return false;
  }

  @Override
  public StructureBinding<String> bind(Slots slots) {
    return disabled.bind(slots);
  }

  @Override
  public void execute(String name, ApiCallback callback) {
    TableDescriptor table = engine.router().find(name);
    if (table == null || (Recovery.of(table) == null && table.derived().load() == null)) {
      disabled.execute(name, callback);
    } else {
      super.execute(name, callback);
    }
  }

  @Override
  protected ApiResponse run(String name, BackupService service) throws IOException {
    TableDescriptor table = engine.table(name);
    return response(Recovery.of(table) == null ? null : service.archives().window(table));
  }

  /** The response for a window; null means that recovery is off. */
  static AnswerMembers response(@Nullable RecoveryWindow window) {
    AnswerMembers recovery =
        new AnswerMembers()
            .add("PointInTimeRecoveryStatus", window == null ? "DISABLED" : "ENABLED");
    if (window != null) {
      recovery
          .add("RecoveryPeriodInDays", (long) window.days())
          .add("EarliestRestorableDateTime", seconds(window.earliestMillis()))
          .add("LatestRestorableDateTime", seconds(window.latestMillis()));
    }
    return new AnswerMembers()
        .add(
            "ContinuousBackupsDescription",
            new AnswerMembers()
                .add("ContinuousBackupsStatus", "ENABLED")
                .add("PointInTimeRecoveryDescription", recovery));
  }
}
