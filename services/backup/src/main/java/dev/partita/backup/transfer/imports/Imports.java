package dev.partita.backup.transfer.imports;

import dev.partita.backup.BackupHost;
import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.job.Records;
import dev.partita.backup.transfer.Failure;
import dev.partita.backup.transfer.JobCaller;
import dev.partita.backup.transfer.JobState;
import dev.partita.backup.transfer.PageRequest;
import dev.partita.backup.transfer.S3Location;
import dev.partita.backup.transfer.TableArn;
import dev.partita.backup.transfer.TransferJobs;
import dev.partita.backup.transfer.TransferOperation;
import dev.partita.backup.transfer.load.InputObjects;
import dev.partita.backup.transfer.load.LoadInput;
import dev.partita.backup.transfer.load.LoadPass;
import dev.partita.backup.transfer.load.LoadProgress;
import dev.partita.engine.controlplane.LoadSize;
import dev.partita.engine.metadata.MetadataLeadership;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TableLoad;
import dev.partita.engine.operation.OperationErrors;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.Operation;
import dev.partita.model.api.RequestContext;
import dev.partita.model.api.TableStatus;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The import operations and their jobs. */
public final class Imports extends TransferJobs<ImportJob> {
  private static final int RUNNING_MAX = 50;

  /** Longer than a client token is valid. */
  private static final long UNACKNOWLEDGED_SECONDS = TimeUnit.DAYS.toSeconds(1);

  private static final Failure INVALID_ITEMS =
      new Failure(
          "ItemValidationError",
          "Some of the items failed validation checks and were not imported. Please check"
              + " CloudWatch error logs for more details.");

  public Imports(BackupService service) {
    super(service, "import", ImportJob.class);
  }

  public static List<Operation<?>> operations(BackupHost host) {
    return List.of(
        new TransferOperation<ImportRequest>(
            host,
            "ImportTable",
            ImportRequest::bind,
            (context, request, service) ->
                service.exclusive(() -> new Imports(service).start(context, request))),
        TransferOperation.ofArn(
            host,
            "DescribeImport",
            "ImportArn",
            (arn, service) -> new Imports(service).describe(arn)),
        new TransferOperation<PageRequest>(
            host,
            "ListImports",
            slots -> PageRequest.bind(slots, TableArn.slot(slots), "PageSize"),
            (request, service) -> new Imports(service).list(request)));
  }

  private AnswerMembers start(RequestContext context, ImportRequest request) throws IOException {
    request.check();
    MetadataLeadership leadership = service.leadership();
    ImportJob earlier = findByToken(request.clientToken());
    if (earlier != null && !wasRolledBack(earlier)) {
      if (!earlier.request().equals(request)) {
        throw BackupOperation.error(
            ErrorType.IMPORT_CONFLICT,
            "Import conflict: Duplicate request detected with conflicting parameters");
      }
      // AWS rejects a repeat after the end. Here an import may end before an SDK retries.
      return acknowledge(earlier, leadership);
    }
    admit(request, service.jobs().running(ImportJob.class).size(), RUNNING_MAX);
    long now = now();
    String id = JobIds.next(now);
    JobCaller.store(service, id, context);
    S3Location source = request.input().source();
    LoadSize size =
        ImportSize.of(
            () -> new JobCaller(service, id).open(source),
            Objects.requireNonNullElse(source.prefix(), ""),
            request.input().compression());
    TableDescriptor table =
        engine.loads().create(request.table(), new TableLoad(id), size, UnaryOperator.identity());
    ImportJob job = new ImportJob(JobState.started(id, table, now), request, LoadProgress.NONE, 0);
    if (request.clientToken() == null) {
      return response(launch(job, null));
    }
    unacknowledged().insert(id, TimeUnit.MILLISECONDS.toSeconds(now));
    return acknowledge(launch(job, request.clientToken()), leadership);
  }

  /** By job id, the start of each import with a token that no response has named yet. */
  private Records<Long> unacknowledged() {
    return new Records<>(
        engine.systemTable(),
        "import-unacknowledged",
        Long.class,
        second -> second + UNACKNOWLEDGED_SECONDS);
  }

  /** Every later leader finds the job, so none takes its table for an orphan. */
  private AnswerMembers acknowledge(ImportJob job, MetadataLeadership leadership)
      throws IOException {
    leadership.confirm();
    unacknowledged().delete(job.id());
    return response(job);
  }

  /** Whether a new leader deleted the table of a failed request before its job was stored. */
  private boolean wasRolledBack(ImportJob job) throws IOException {
    TableDescriptor table = engine.catalog().find(job.state().tableId());
    return job.progress().equals(LoadProgress.NONE)
        && (table == null || table.status() == TableStatus.DELETING)
        && unacknowledged().find(job.id()) != null;
  }

  private AnswerMembers describe(String text) throws IOException {
    Arn arn = parseArn(text, "Invalid Import ARN", "Invalid Import ARN");
    return response(
        find(
            arn,
            ErrorType.IMPORT_NOT_FOUND,
            "Import not found: Import with arn: " + text + " doesn't exist"));
  }

  private AnswerMembers list(PageRequest request) throws IOException {
    String name = request.table() == null ? null : request.table().checkedName();
    return page(
        request,
        "ImportSummaryList",
        job -> name == null || name.equals(job.state().tableName()),
        this::summary);
  }

  private AnswerMembers summary(ImportJob job) {
    ServerIdentity identity = engine.identity();
    LoadInput input = job.request().input();
    S3Location source = input.source().withDefaultOwner(identity.accountId());
    String logGroup =
        "arn:aws:logs:%s:%s:log-group:/aws-dynamodb/imports:*"
            .formatted(identity.region(), identity.accountId());
    return job.state()
        .addTimes(new AnswerMembers())
        .add("ImportArn", arn(job))
        .add("ImportStatus", job.state().status())
        .add("TableArn", tableArn(job))
        .add("S3BucketSource", source.addTo(new AnswerMembers(), "S3KeyPrefix"))
        .add("CloudWatchLogGroupArn", logGroup)
        .add("InputFormat", input.format());
  }

  private AnswerMembers response(ImportJob job) {
    ImportRequest request = job.request();
    LoadProgress.Amount total = job.progress().total();
    long errors = job.progress().failed();
    AnswerMembers members =
        summary(job)
            .add("TableId", job.state().tableUuid())
            .add("ClientToken", request.clientToken())
            .add(
                "InputFormatOptions",
                request.options() == null ? null : request.options().describe())
            .add("InputCompressionType", request.input().compression())
            .add("TableCreationParameters", CreationParameters.describe(request.table()))
            .add("ProcessedSizeBytes", total.textBytes())
            .add("ProcessedItemCount", total.records())
            .add("ImportedItemCount", total.records() - errors)
            .add("ErrorCount", errors);
    return new AnswerMembers().add("ImportTableDescription", job.state().addFailure(members));
  }

  @Override
  public void run(ImportJob job) throws IOException {
    TableDescriptor table = engine.catalog().find(job.state().tableId());
    LoadProgress progress = job.progress();
    if (table != null && table.derived().load() != null) {
      if (job.tableItems() > 0 && engine.loads().itemCount(table) < job.tableItems()) {
        // Without fsync, a crash can lose items that the checkpoint counts.
        checkpoint(job, table, LoadProgress.start(progress.listing()));
      } else if (progress.hasFinished()) {
        engine.loads().finish(table);
      } else {
        ImportTarget target = new ImportTarget(this, engine, job, table);
        new LoadPass(service, job.state(), job.request().input(), table, progress, target).run();
      }
    } else if (table == null || table.status() == TableStatus.DELETING || !progress.hasFinished()) {
      throw OperationErrors.tableNotFound(job.state().tableName());
    } else if (table.status() != TableStatus.CREATING) {
      end(job, progress.failed() == 0 ? null : INVALID_ITEMS);
    }
  }

  ImportJob checkpoint(ImportJob job, TableDescriptor table, LoadProgress progress)
      throws IOException {
    long items =
        progress.total().records() == progress.failed() ? 0 : engine.loads().itemCount(table);
    return update(
        job,
        present -> {
          present.checkCurrent(present.progress(), job.progress());
          return new ImportJob(present.state(), present.request(), progress, items);
        });
  }

  @Override
  public void fail(ImportJob job, Exception cause) throws IOException {
    TableDescriptor table = engine.catalog().find(job.state().tableId());
    if (table != null) {
      // The table goes first: on a full disk, the record cannot be written before.
      engine.loads().abort(table);
    }
    end(job, Failure.of(cause));
  }

  private void end(ImportJob job, @Nullable Failure failure) throws IOException {
    update(
        job,
        present ->
            new ImportJob(
                present.state().ended(now(), failure),
                present.request(),
                present.progress(),
                present.tableItems()));
    new InputObjects(service, job.state()).delete(job.progress());
  }
}
