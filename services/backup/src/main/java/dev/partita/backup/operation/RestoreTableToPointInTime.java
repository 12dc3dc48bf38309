package dev.partita.backup.operation;

import dev.partita.backup.BackupHost;
import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.RecoveryWindow;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.restore.RestoreJob;
import dev.partita.backup.restore.RestoreOverrides;
import dev.partita.backup.restore.Restores;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.table.schema.CreateTableRequest;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.ErrorType;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** RestoreTableToPointInTime. */
public final class RestoreTableToPointInTime
    extends BackupOperation<RestoreTableToPointInTime.Request> {
  record Request(
      @Nullable String name,
      @Nullable String nameInArn,
      @Nullable Long millis,
      @Nullable Boolean latest,
      RestoreOverrides overrides) {}

  public RestoreTableToPointInTime(BackupHost host) {
    super(host, "RestoreTableToPointInTime");
  }

  @Override
  public StructureBinding<Request> bind(Slots slots) {
    Slot<String> name = slots.string("SourceTableName");
    Slot<String> arn = slots.tableName("SourceTableArn");
    Slot<Long> time = slots.timestamp("RestoreDateTime");
    Slot<Boolean> latest = slots.bool("UseLatestRestorableTime");
    StructureBinding<RestoreOverrides> overrides = RestoreOverrides.bind(slots);
    return input ->
        new Request(
            name.get(input),
            arn.get(input),
            time.get(input),
            latest.get(input),
            overrides.bind(input));
  }

  @Override
  protected ApiResponse run(Request request, BackupService service) throws IOException {
    checkTime(request.millis != null, Boolean.TRUE.equals(request.latest));
    EngineAccess engine = service.engine();
    TableDescriptor table = engine.table(source(request.name, request.nameInArn));
    RecoveryWindow window = service.archives().window(table);
    if (request.millis == null || request.millis > window.latestMillis()) {
      service.archives().now(engine.feed(table));
      window = service.archives().window(table);
    }
    RecoveryWindow.Moment moment = moment(window, request.millis, table.name());
    Manifest archive =
        window.archives().stream()
            .filter(each -> each.id().equals(moment.archiveId()))
            .findAny()
            .orElseThrow();
    // The target gets the present settings of the source.
    CreateTableRequest target =
        request.overrides.apply(
            ArchivedTable.of(table, engine.identity(), 0, 0).definition(),
            /* allSettings= */ false);
    return service.exclusive(() ->
        new Restores(service).start(archive, moment.time(), null, target, RestoreJob.Extras.NONE));
  }

  private static RecoveryWindow.Moment moment(
      RecoveryWindow window, @Nullable Long millis, String table) {
    if (millis == null
        || (millis == window.latestMillis() && millis == window.millis(window.latest().time()))) {
      return window.latest();
    }
    RecoveryWindow.Moment moment = millis > window.latestMillis() ? null : window.at(millis);
    if (moment != null) {
      return moment;
    }
    String skew = window.skewAt(millis);
    if (skew != null) {
      throw error(
          ErrorType.INVALID_RESTORE_TIME,
          "RestoreDateTime %s %s. Choose another time, or UseLatestRestorableTime"
              .formatted(quoted(millis), skew));
    }
    boolean inside = millis >= window.earliestMillis() && millis <= window.latestMillis();
    throw error(
        ErrorType.INVALID_RESTORE_TIME,
        "RestoreDateTime "
            + quoted(millis)
            + (inside
                ? " lies in a gap: the changes of that time could not be archived"
                : " must be within EarliestRestorableDateTime "
                    + quoted(window.earliestMillis())
                    + " and LatestRestorableDateTime "
                    + quoted(window.latestMillis())
                    + " for table '"
                    + table
                    + "'"));
  }

  private static String quoted(long millis) {
    return "'" + Instant.ofEpochSecond(Math.floorDiv(millis, 1_000)) + "'";
  }

  private static void checkTime(boolean hasTime, boolean latest) {
    if (hasTime && latest) {
      throw ApiException.validation(
          "Invalid Request: Both RestoreDateTime and UseLatestRestorableTime cannot be set for"
              + " point-in-time restore request. Please specify only one of them");
    }
    if (!hasTime && !latest) {
      throw ApiException.validation(
          "Invalid Request: Either one of RestoreDateTime or UseLatestRestorableTime must be"
              + " specified, but not both");
    }
  }

  private static String source(@Nullable String name, @Nullable String fromArn) {
    if (name != null && fromArn != null) {
      throw ApiException.validation(
          "Invalid Request: Must provide exactly one of: sourceTableArn, sourceTableName");
    }
    String source = name != null ? name : fromArn;
    if (source == null) {
      throw ApiException.validation(
          "The parameter 'TableName' is required but was not present in the request");
    }
    return source;
  }
}
