package dev.partita.migrate.plan;

import dev.partita.client.ApiException;
import dev.partita.client.JsonTree;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableShape;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the settings of a source table that its copy will lack. Each line names the table. */
record Protections(Remote source, Remote target, TableShape table) {
  /**
   * Compares the table with its copy. Changes nothing.
   *
   * @param copy null if the migration will create it
   * @param viewType of the stream that the copy should get; empty for none
   */
  List<String> leftOut(String name, @Nullable TableShape copy, String viewType)
      throws IOException, InterruptedException {
    SourceSettings has = new SourceSettings(source, table);
    SourceSettings gets = copy == null ? null : new SourceSettings(target, copy);
    List<String> lines = new ArrayList<>();
    for (SourceSettings.Feature feature : SourceSettings.Feature.values()) {
      if (has.has(feature) && (gets == null ? !feature.isCreated : !gets.has(feature))) {
        lines.add(feature.text);
      }
    }
    Map<String, String> tags = has.tags();
    Map<String, String> kept = gets == null || tags.isEmpty() ? tags : gets.tags();
    tags.forEach((key, value) -> {
      if (SourceSettings.isReserved(key)) {
        lines.add("the reserved tag " + key);
      } else if (!value.equals(kept.get(key))) {
        lines.add("the tag " + key);
      }
    });
    String present = copy == null ? "" : copy.streamViewType();
    if (!viewType.isEmpty() && !present.isEmpty() && !viewType.equals(present)) {
      lines.add("the stream view type " + viewType + "; the target's is " + present);
    }
    if (!has.recovery().isEmpty()
        && (gets == null || (gets.recovery().isEmpty() && gets.unknown().isEmpty()))) {
      lines.addAll(probeRecovery(name));
    }
    lines.addAll(has.unknown());
    lines.addAll(gets == null ? List.of() : gets.unknown());
    return named(lines);
  }

  /**
   * Asks to disable recovery of a table that has none, and with a period, which is invalid. Partita
   * checks for its object store first.
   */
  private List<String> probeRecovery(String name) throws IOException, InterruptedException {
    ApiException error =
        updateRecovery(
            name,
            Map.of("PointInTimeRecoveryEnabled", false, "RecoveryPeriodInDays", BigDecimal.ONE));
    return error == null
            || (error.type().matches("(Validation|TableNotFound|ResourceNotFound)Exception")
                && !String.valueOf(error.getMessage()).contains("object store"))
        ? List.of()
        : List.of(refusal(error));
  }

  /** Gives the copy the table's point-in-time recovery. Returns what is left out. */
  List<String> enableRecovery(String name, Consumer<String> report)
      throws IOException, InterruptedException {
    SourceSettings has = new SourceSettings(source, table);
    Map<String, Object> recovery = has.recovery();
    if (recovery.isEmpty()) {
      return named(has.unknown());
    }
    ApiException error = updateRecovery(name, recovery);
    if (error != null) {
      return named(List.of(refusal(error)));
    }
    report.accept(name + ": enabled point-in-time recovery");
    return List.of();
  }

  private @Nullable ApiException updateRecovery(String name, Map<String, ?> specification)
      throws IOException, InterruptedException {
    Map<String, ?> request =
        Map.of("TableName", name, "PointInTimeRecoverySpecification", specification);
    try {
      target.client().send("UpdateContinuousBackups", new JsonTree(request));
      return null;
    } catch (ApiException error) {
      return error;
    }
  }

  private static String refusal(ApiException error) {
    return "point-in-time recovery, which the target refuses: " + error.getMessage();
  }

  List<String> named(List<String> lines) {
    return lines.stream().map(line -> table.name() + ": " + line).toList();
  }
}
