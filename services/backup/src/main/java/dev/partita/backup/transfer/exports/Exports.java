package dev.partita.backup.transfer.exports;

import static dev.partita.backup.transfer.exports.ExportRequest.ExportType.FULL_EXPORT;

import dev.partita.backup.BackupHost;
import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.backup.transfer.Failure;
import dev.partita.backup.transfer.JobCaller;
import dev.partita.backup.transfer.JobParts;
import dev.partita.backup.transfer.JobState;
import dev.partita.backup.transfer.PageRequest;
import dev.partita.backup.transfer.TableArn;
import dev.partita.backup.transfer.TimeSlice;
import dev.partita.backup.transfer.TransferJobs;
import dev.partita.backup.transfer.TransferOperation;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.Operation;
import dev.partita.model.api.RequestContext;
import dev.partita.model.api.TableStatus;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The export operations and their jobs. */
public final class Exports extends TransferJobs<ExportJob> {
  private static final int RUNNING_MAX = 300;

  public Exports(BackupService service) {
    super(service, "export", ExportJob.class);
  }

  public static List<Operation<?>> operations(BackupHost host) {
    return List.of(
        new TransferOperation<ExportRequest>(
            host,
            "ExportTableToPointInTime",
            ExportRequest::bind,
            (context, request, service) -> new Exports(service).start(context, request)),
        TransferOperation.ofArn(
            host,
            "DescribeExport",
            "ExportArn",
            (arn, service) -> new Exports(service).describe(arn)),
        new TransferOperation<PageRequest>(
            host,
            "ListExports",
            slots -> PageRequest.bind(slots, TableArn.slot(slots), "MaxResults"),
            (request, service) -> new Exports(service).list(request)));
  }

  private AnswerMembers start(RequestContext context, ExportRequest request) throws IOException {
    String name = request.table().checkedName();
    request.check();
    ExportJob earlier = repeated(request);
    if (earlier != null) {
      return response(earlier);
    }
    TableDescriptor table = engine.router().find(name);
    if (table == null || table.status() == TableStatus.CREATING) {
      throw BackupOperation.error(
          ErrorType.TABLE_NOT_FOUND, "Table not found: " + request.table().text());
    }
    if (request.filter() != null) {
      var _ = request.filter().compile(table.keySchema());
    }
    // This may wait for the archiver, so it happens outside the lock.
    ExportPeriod period = ExportPeriod.resolve(request, table, service);
    return response(service.exclusive(() -> create(context, request, table, period)));
  }

  private ExportJob create(
      RequestContext context, ExportRequest request, TableDescriptor table, ExportPeriod period)
      throws IOException {
    ExportJob concurrent = repeated(request);
    if (concurrent != null) {
      return concurrent;
    }
    admit(request, service.jobs().running(ExportJob.class).size(), RUNNING_MAX);
    long now = request.time() == null && request.incremental() == null ? period.toMillis() : now();
    JobState state = JobState.started(JobIds.next(now), table, now);
    JobCaller.store(service, state.id(), context);
    return launch(
        new ExportJob(
            state,
            request,
            period,
            table.keySchema().attributes(),
            new ExportJob.Progress(0, 0, 0, 0)),
        request.clientToken());
  }

  private @Nullable ExportJob repeated(ExportRequest request) throws IOException {
    ExportJob job = findByToken(request.clientToken());
    if (job != null && !job.request().equals(request)) {
      throw BackupOperation.error(
          ErrorType.EXPORT_CONFLICT,
          "Export conflict: Duplicate request detected with conflicting parameters");
    }
    return job;
  }

  private AnswerMembers describe(String text) throws IOException {
    Arn arn = parseArn(text, "Invalid Export ARN", "Invalid Export ARN");
    String reason =
        arn.region().equals(engine.identity().region())
            ? "Export not found: " + text
            : "Invalid export arn";
    return response(find(arn, ErrorType.EXPORT_NOT_FOUND, "Export not found: " + reason));
  }

  private AnswerMembers list(PageRequest request) throws IOException {
    TableArn arn = request.table();
    TableDescriptor table = arn == null ? null : engine.router().find(arn.checkedName());
    return page(
        request,
        "ExportSummaries",
        job -> arn == null || (table != null && table.tableId() == job.state().tableId()),
        job -> summary(job, Objects.requireNonNullElse(job.request().type(), FULL_EXPORT)));
  }

  private AnswerMembers summary(ExportJob job, ExportRequest.@Nullable ExportType type) {
    return new AnswerMembers()
        .add("ExportArn", arn(job))
        .add("ExportStatus", job.state().status())
        .add("ExportType", type);
  }

  private AnswerMembers response(ExportJob job) {
    ExportRequest request = job.request();
    JobState state = job.state();
    // As on AWS, only ListExports fills in the default type.
    AnswerMembers members = state.addFailure(state.addTimes(summary(job, request.type())));
    request
        .target()
        .addTo(members, "S3Prefix")
        .add("S3SseAlgorithm", request.encryption())
        .add("TableArn", tableArn(job))
        .add("TableId", state.tableUuid())
        .add("ClientToken", request.clientToken())
        .add("ExportFormat", request.format());
    double to = BackupOperation.seconds(job.period().toMillis());
    if (request.incremental() == null) {
      members.add("ExportTime", to);
    } else {
      members.add(
          "IncrementalExportSpecification",
          new AnswerMembers()
              .add("ExportFromTime", BackupOperation.seconds(job.period().fromMillis()))
              .add("ExportToTime", to)
              .add("ExportViewType", request.incremental().view()));
    }
    if (request.filter() != null) {
      members.add("FilterSpecification", request.filter().describe());
    }
    if (state.hasEnded() && state.failure() == null) {
      members
          .add("ExportManifest", new ExportLayout(job).summaryKey())
          .add("ItemCount", job.progress().items())
          .add("BilledSizeBytes", job.billedBytes());
    }
    return new AnswerMembers().add("ExportDescription", members);
  }

  @Override
  public void run(ExportJob stored) throws IOException {
    ExportJob job = stored;
    ObjectStore store = new JobCaller(service, job.state()).open(job.request().target());
    if (job.progress().files() == 0) {
      markStarted(store, new ExportLayout(job).startedKey());
    }
    TimeSlice slice = new TimeSlice(service);
    try (DataFiles files = new DataFiles(job, service)) {
      slice.resumed();
      while (files.hasNext()) {
        if (slice.isOver()) {
          return;
        }
        job = upload(job, store, files.next());
      }
    }
    long ended = now();
    new ExportLayout(job.with(job.state().ended(ended, null), job.progress()))
        .writeManifests(store, parts(job), arn(job), tableArn(job));
    end(job, ended, null);
  }

  private static void markStarted(ObjectStore store, String key) throws IOException {
    try {
      store.put(key, new byte[0], 0);
    } catch (ObjectStoreException rejected) {
      // Some stores deny an upload to a missing bucket, and name the cause only for a listing.
      try {
        store.list(key, null);
      } catch (ObjectStoreException listing) {
        if (listing.reason() == ObjectStoreException.Reason.NO_SUCH_BUCKET) {
          throw listing;
        }
      }
      throw rejected;
    }
  }

  private ExportJob upload(ExportJob job, ObjectStore store, DataFiles.Encoded file)
      throws IOException {
    ExportJob.Progress before = job.progress();
    String key = new ExportLayout(job).dataKey(before.files());
    String etag = file.content().upload(store, key);
    parts(job)
        .put(
            before.files(),
            new ExportLayout.DataFile(
                file.progress().items() - before.items(), file.content().md5(), etag, key));
    return update(
        job,
        present -> {
          present.checkCurrent(present.progress(), before);
          return present.with(present.state(), file.progress());
        });
  }

  private JobParts<ExportLayout.DataFile> parts(ExportJob job) {
    return new JobParts<>(service, job.state(), "export-files", ExportLayout.DataFile.class);
  }

  @Override
  public void fail(ExportJob job, Exception cause) throws IOException {
    end(job, now(), Failure.of(cause));
  }

  private void end(ExportJob job, long millis, @Nullable Failure failure) throws IOException {
    update(
        job, present -> present.with(present.state().ended(millis, failure), present.progress()));
    parts(job).delete(job.progress().files());
  }
}
