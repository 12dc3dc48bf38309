package dev.partita.migrate.plan;

import dev.partita.base.Omissions;
import dev.partita.client.JsonTree;
import dev.partita.client.bulk.Tables;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableShape;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.TablePair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The changes that a migration makes to the definitions of tables. */
public record TableSetup(Remote source, Remote target, Consumer<String> report) {
  private static final String OWN_VIEW_TYPE = "NEW_IMAGE";

  /** Creates the target table, and enables the source's stream if it is needed and missing. */
  public TablePair prepare(TablePlan plan, boolean follows)
      throws IOException, InterruptedException {
    Tables tables = new Tables(target.client());
    JsonTree create = plan.create();
    if (create != null && !tables.create(create)) {
      throw new IOException(
          "someone else has just created the target table "
              + plan.target()
              + "; run the command again");
    }
    TableShape copy = new TableShape(tables.awaitActive(plan.target()));
    new Probes(target).read(copy, false);
    new Probes(target).write(copy);
    TableShape table = plan.source();
    boolean ownsStream = follows && table.streamArn().isEmpty();
    if (ownsStream) {
      table = enableStream(source, table, OWN_VIEW_TYPE);
      new Probes(source).stream(table);
    }
    return new TablePair(
        table.name(),
        table.id(),
        copy.name(),
        copy.id(),
        follows ? table.streamArn() : "",
        ownsStream,
        source.expiryAttribute(table.name()));
  }

  /** What the targets would lack after {@link #complete}, unless {@code start} has accepted it. */
  public List<String> leftOut(MigrationState state) throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>();
    for (TablePair pair : state.tables()) {
      TableShape table = source.require(source.client(), pair.source(), pair.sourceId());
      TableShape copy = target.require(target.client(), pair.target(), pair.targetId());
      Preflight.requireExpiry(
          copy.name(), target.expiryAttribute(copy.name()), source.expiryAttribute(table.name()));
      String viewType = pair.ownsStream() ? "" : table.streamViewType();
      lines.addAll(new Protections(source, target, table).leftOut(copy.name(), copy, viewType));
    }
    lines.removeAll(state.acceptedOmissions());
    return lines;
  }

  /**
   * Gives the targets the settings that were off during the copy. Recovery comes first, because the
   * target may refuse it and time to live deletes items. May be repeated.
   *
   * @param needsStream whether a target gets a stream even if its source had none
   * @return the targets afterwards
   */
  public List<TableShape> complete(MigrationState state, Omissions omissions, boolean needsStream)
      throws IOException, InterruptedException {
    Set<String> leftOut = new LinkedHashSet<>(leftOut(state));
    for (TablePair pair : state.tables()) {
      TableShape table = source.require(source.client(), pair.source(), pair.sourceId());
      leftOut.addAll(new Protections(source, target, table).enableRecovery(pair.target(), report));
    }
    state.acceptedOmissions().forEach(leftOut::remove);
    omissions.check(List.copyOf(leftOut), report);
    List<TableShape> copies = new ArrayList<>();
    for (TablePair pair : state.tables()) {
      copies.add(complete(pair, needsStream));
    }
    return copies;
  }

  private TableShape complete(TablePair pair, boolean needsStream)
      throws IOException, InterruptedException {
    TableShape table = source.require(source.client(), pair.source(), pair.sourceId());
    TableShape copy = target.require(target.client(), pair.target(), pair.targetId());
    String viewType = pair.ownsStream() ? "" : table.streamViewType();
    if (copy.streamArn().isEmpty() && (needsStream || !viewType.isEmpty())) {
      copy = enableStream(target, copy, viewType.isEmpty() ? OWN_VIEW_TYPE : viewType);
    }
    String expiry = expiry(pair, copy);
    if (!expiry.isEmpty() && !expiry.equals(target.expiryAttribute(pair.target()))) {
      Map<String, ?> setting = Map.of("Enabled", true, "AttributeName", expiry);
      update(target, "UpdateTimeToLive", copy, "TimeToLiveSpecification", setting);
      report.accept(copy.name() + ": enabled time to live on " + expiry);
    }
    return copy;
  }

  /** The source's time to live attribute, with a warning if it was disabled meanwhile. */
  private String expiry(TablePair pair, TableShape copy) throws IOException, InterruptedException {
    String expiry = source.expiryAttribute(pair.source());
    if (expiry.isEmpty() && !pair.expiryAttribute().isEmpty()) {
      warn(
          copy,
          "time to live on %s was disabled in the source during the migration, so finish does not"
                  .formatted(pair.expiryAttribute())
              + " enable it");
    }
    return expiry;
  }

  /** Throws if {@link #complete} could not enable or read the stream. Changes nothing. */
  public void rehearseStream(TablePair pair, boolean needsStream)
      throws IOException, InterruptedException {
    TableShape copy = target.require(target.client(), pair.target(), pair.targetId());
    Probes probes = new Probes(target);
    if (copy.streamArn().isEmpty() && (needsStream || !pair.ownsStream())) {
      Map<String, ?> off = Map.of("StreamEnabled", false);
      probes.permission(
          "UpdateTable", copy.name(), Map.of("TableName", copy.name(), "StreamSpecification", off));
    }
    if (needsStream && copy.streamArn().isEmpty()) {
      probes.futureStream(copy);
    } else if (needsStream) {
      probes.stream(copy);
    }
  }

  /** Throws if {@link #complete} could not enable time to live. Changes nothing. */
  public void rehearseExpiry(TablePair pair) throws IOException, InterruptedException {
    TableShape copy = target.require(target.client(), pair.target(), pair.targetId());
    String expiry = expiry(pair, copy);
    if (expiry.isEmpty() || !target.expiryAttribute(copy.name()).isEmpty()) {
      return;
    }
    Map<String, ?> off = Map.of("Enabled", false, "AttributeName", expiry);
    new Probes(target)
        .permission(
            "UpdateTimeToLive",
            copy.name(),
            Map.of("TableName", copy.name(), "TimeToLiveSpecification", off));
  }

  private void warn(TableShape copy, String text) {
    report.accept(copy.name() + ": warning: " + text);
  }

  private TableShape enableStream(Remote remote, TableShape table, String viewType)
      throws IOException, InterruptedException {
    Map<String, ?> setting = Map.of("StreamEnabled", true, "StreamViewType", viewType);
    update(remote, "UpdateTable", table, "StreamSpecification", setting);
    report.accept(
        "%s: enabled a %s stream on the %s".formatted(table.name(), viewType, remote.role()));
    Tables tables = new Tables(remote.client());
    // AWS's descriptions are eventually consistent.
    for (int attempt = 0; attempt < 600; attempt++) {
      TableShape updated = new TableShape(tables.awaitActive(table.name()));
      if (!updated.streamArn().isEmpty()) {
        return updated;
      }
      Thread.sleep(500);
    }
    throw new IOException("the new stream of " + table.name() + " does not appear");
  }

  private static void update(
      Remote remote, String operation, TableShape table, String member, Map<String, ?> setting)
      throws IOException, InterruptedException {
    new Probes(remote)
        .require(operation, table.name(), Map.of("TableName", table.name(), member, setting));
  }
}
