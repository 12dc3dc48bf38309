package dev.partita.inspect.advice;

import dev.partita.inspect.traffic.Shape;
import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Inline;
import dev.partita.json.JsonRecord.Name;
import dev.partita.json.JsonRecord.Unknown;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /_partita/advice}.
 *
 * @param rate the requests per second of each pattern, for its monthly cost
 * @param hasOtherAccounts whether accounts outside this report have had requests
 */
public record AdviceReport(
    List<String> silentNodes,
    long requests,
    double units,
    long untracked,
    double rate,
    List<PatternCost> patterns,
    List<Advice> advice,
    List<Undecided> undecided,
    OutOfTime outOfTime,
    @Name("OtherAccounts") boolean hasOtherAccounts)
    implements JsonRecord {

  public record PatternCost(
      @Inline Shape shape,
      String example,
      long requests,
      long cacheHits,
      Map<String, Long> errors,
      long itemsRead,
      long itemsReturned,
      double readUnits,
      double writeUnits,
      double unitsPerRequest,
      double p50Milliseconds,
      double p99Milliseconds,
      double monthlyDollars,
      @Nullable Long vectorSearchBytesPerRequest) {}

  /**
   * A finding.
   *
   * @param alternative the change that is not advised, because it would raise the bill
   * @param breakEvenReadsPerWrite from which a change that adds to the cost of writes pays
   */
  public record Advice(
      String rule,
      String subject,
      String evidence,
      String change,
      @Nullable String alternative,
      String status,
      @Nullable String trial,
      @Nullable Double monthlySaving,
      @Nullable Double breakEvenReadsPerWrite,
      @Nullable Details remedy) {
    /** The remedy's code by language or tool; empty without a remedy. */
    public Map<String, String> code() {
      return remedy == null ? Map.of() : remedy.code;
    }
  }

  /** {@code rest} has the trial's figures and requests, which commands only pass on. */
  public record Details(
      List<String> preparations, Map<String, String> code, @Unknown Map<String, Object> rest) {}

  public record Undecided(String rule, String subject, String reason) {}

  /** The remedies and checks for which no time was left. */
  public record OutOfTime(long remedies, List<Undecided> checks) {}
}
