package dev.partita.backup.transfer.exports;

import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.RecoveryWindow;
import dev.partita.engine.feed.GroupTime;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * What an export reads from an archive. Both ends are equal for a full export.
 *
 * @param from a group time, exclusive
 * @param to a group time, inclusive
 * @param fromMillis as the API reports it, like {@code toMillis}
 */
record ExportPeriod(String archiveId, long from, long to, long fromMillis, long toMillis) {
  private static final Duration LENGTH_MIN = Duration.ofMinutes(15);
  private static final Duration LENGTH_MAX = Duration.ofHours(24);

  static ExportPeriod resolve(ExportRequest request, TableDescriptor table, BackupService service)
      throws IOException {
    long now = service.engine().serviceClock().wallMillis();
    ExportRequest.Incremental period = request.incremental();
    if (period != null) {
      long from = Objects.requireNonNull(period.from());
      long to = Objects.requireNonNullElse(period.to(), now);
      check(from, to, service.engine().serviceClock().translate(table.created()), now);
      return between(service.archives().window(table), from, to);
    }
    RecoveryWindow window = service.archives().window(table);
    Long asked = request.time();
    // Any time within the present second is accepted.
    RecoveryWindow.Moment moment =
        asked == null || (asked >= now && asked / 1_000 == now / 1_000)
            ? service.archives().now(service.engine().feed(table))
            : window.at(asked);
    if (moment == null) {
      String skew = window.skewAt(Objects.requireNonNull(asked));
      throw invalid("Export Time is invalid" + (skew == null ? "" : ": it " + skew));
    }
    boolean isAhead = GroupTime.isAhead(moment.time(), service.engine().clock().wallMillis());
    long millis = asked != null ? asked : isAhead ? now : window.millis(moment.time());
    return new ExportPeriod(moment.archiveId(), moment.time(), moment.time(), millis, millis);
  }

  private static void check(long from, long to, long created, long now) {
    if (from < created - created % 1_000) {
      throw invalid(
          "Incremental export period from time cannot be less than the table creation time : "
              + Instant.ofEpochMilli(from));
    }
    if (to > now) {
      throw invalid(
          "Incremental export period to time cannot be greater than the current time : "
              + Instant.ofEpochMilli(to));
    }
    if (from >= to) {
      throw invalid(
          "Incremental export period from time should not be greater or equal to incremental"
              + " export period to time");
    }
    String difference = "Difference between export period from time and export period to time is ";
    if (to - from < LENGTH_MIN.toMillis()) {
      throw invalid(difference + "less than 15 minutes");
    }
    if (to - from > LENGTH_MAX.toMillis()) {
      throw invalid(difference + "greater than 24 hours");
    }
  }

  private static ExportPeriod between(RecoveryWindow window, long from, long to) {
    // A moment is the end of a millisecond, while the period includes its start and not its end.
    RecoveryWindow.Moment start = window.at(from > window.earliestMillis() ? from - 1 : from);
    RecoveryWindow.Moment end = window.at(to - 1);
    String skew =
        start == null ? window.skewAt(from - 1) : end == null ? window.skewAt(to - 1) : null;
    if (skew != null) {
      throw invalid("An end of the incremental export period " + skew);
    }
    if (start == null || end == null || !start.archiveId().equals(end.archiveId())) {
      throw invalid(
          "Incremental export period must lie within the point in time recovery window,"
              + " without a gap");
    }
    return new ExportPeriod(start.archiveId(), start.time(), end.time(), from, to);
  }

  private static ApiException invalid(String message) {
    return BackupOperation.error(ErrorType.INVALID_EXPORT_TIME, message);
  }
}
