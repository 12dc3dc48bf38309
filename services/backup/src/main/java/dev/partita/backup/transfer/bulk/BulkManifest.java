package dev.partita.backup.transfer.bulk;

import dev.partita.backup.BackupService;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.transfer.JobCaller;
import dev.partita.backup.transfer.OutputBuffer;
import dev.partita.backup.transfer.load.InputObjects;
import dev.partita.backup.transfer.load.LoadProgress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Writes manifest-files.json, which tells how much of each object was processed. */
final class BulkManifest {
  record Line(
      String inputSourceArn,
      String etag,
      List<List<Long>> processedRanges,
      String fileProcessingStatus) {}

  private BulkManifest() {}

  static String objectArn(BulkJob job, String key) {
    return "arn:aws:s3:::" + job.request().input().source().bucket() + "/" + key;
  }

  /**
   * @param isMissing whether the object at the job's checkpoint no longer exists
   */
  static void write(BulkJob job, BackupService service, boolean isMissing) throws IOException {
    int missing = isMissing ? job.progress().object() : -1;
    AtomicInteger position = new AtomicInteger();
    OutputBuffer lines = new OutputBuffer(1024);
    new InputObjects(service, job.state())
        .forEach(
            job.progress(),
            (object, result) ->
                lines.writeLine(line(job, object, result, position.getAndIncrement() == missing)));
    BulkRequest.Output output = job.request().output();
    String root = output.root(service.engine().identity().accountId(), job.id());
    lines.upload(
        new JobCaller(service, job.state()).open(output.target()), root + "/manifest-files.json");
  }

  private static Line line(
      BulkJob job,
      ObjectStore.Entry object,
      LoadProgress.@Nullable ObjectResult result,
      boolean isMissing) {
    long records = result == null ? 0 : result.records();
    String unread = isMissing ? "NOT_AVAILABLE" : "NOT_PROCESSED";
    String incomplete = records == 0 ? unread : "PARTIALLY_PROCESSED";
    return new Line(
        objectArn(job, object.key()),
        object.etag(),
        records == 0 ? List.of() : List.of(List.of(0L, records - 1)),
        result != null && result.complete() ? "FULLY_PROCESSED" : incomplete);
  }
}
