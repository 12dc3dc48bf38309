package dev.partita.backup.operation;

import dev.partita.backup.BackupHost;
import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.job.Records;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** ListBackups. */
public final class ListBackups extends BackupOperation<ListBackups.Request> {
  private static final int PAGE_MAX = 100;

  enum Filter {
    USER,
    SYSTEM,
    AWS_BACKUP,
    ALL
  }

  record Request(
      @Nullable String table, int limit, long from, long to, @Nullable String start, Filter type) {
    boolean matches(BackupDescriptions described) {
      Manifest backup = described.backup();
      return backup.isBackup()
          && (table == null || table.equals(backup.table().name()))
          && (type == Filter.ALL || type.name().equals(backup.kind().name()))
          && described.createdMillis() >= from
          && described.createdMillis() < to;
    }
  }

  public ListBackups(BackupHost host) {
    super(host, "ListBackups");
  }

  @Override
  public StructureBinding<Request> bind(Slots slots) {
    Slot<String> table = slots.tableName("TableName");
    Slot<Integer> limit = slots.integer("Limit");
    Slot<Long> from = slots.timestamp("TimeRangeLowerBound");
    Slot<Long> to = slots.timestamp("TimeRangeUpperBound");
    Slot<String> start = slots.string("ExclusiveStartBackupArn");
    Slot<Filter> type = slots.enumeration("BackupType", Filter.values());
    return input ->
        new Request(
            table.get(input),
            Objects.requireNonNullElse(limit.get(input), PAGE_MAX),
            Objects.requireNonNullElse(from.get(input), Long.MIN_VALUE),
            Objects.requireNonNullElse(to.get(input), Long.MAX_VALUE),
            start.get(input),
            Objects.requireNonNullElse(type.get(input), Filter.USER));
  }

  @Override
  protected ApiResponse run(Request request, BackupService service) throws IOException {
    if (request.from > request.to) {
      throw ApiException.validation(
          "Time range lower bound must be less than or equal to upper bound");
    }
    String after = request.start == null ? "" : position(request.start);
    NavigableMap<String, BackupDescriptions> page = new TreeMap<>();
    // A system backup is listed by the end of its archive, but its key is the start.
    boolean isInKeyOrder = request.type == Filter.USER;
    String firstKey =
        isInKeyOrder && request.start != null
            ? BackupArn.parse(request.start).id()
            : Records.FIRST_KEY;
    service
        .archives()
        .records()
        .visitUntil(
            firstKey,
            record -> {
              BackupDescriptions backup = new BackupDescriptions(record.manifest(), service);
              if (request.matches(backup) && position(backup.arn()).compareTo(after) > 0) {
                page.put(position(backup.arn()), backup);
                if (page.size() > request.limit + 1) {
                  page.pollLastEntry();
                }
              }
              return isInKeyOrder && page.size() > request.limit;
            });
    List<BackupDescriptions> shown = page.values().stream().limit(request.limit).toList();
    return new AnswerMembers()
        .addStructures("BackupSummaries", shown.stream().map(BackupDescriptions::summary).toList())
        .add("LastEvaluatedBackupArn", page.size() > shown.size() ? shown.getLast().arn() : null);
  }

  private static String position(String arn) {
    BackupArn parsed = BackupArn.parse(arn);
    return parsed.id() + parsed.table();
  }
}
