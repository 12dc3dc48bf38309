package dev.partita.engine.operation.table.schema;

import dev.partita.engine.controlplane.TableMaker;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.StreamDescriptor;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.StreamSpecification;
import dev.partita.model.api.StreamViewType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Streams that CreateTable and UpdateTable begin and end. */
public final class StreamRules {

  private StreamRules() {}

  /** What the stream of a new table holds; null if it has none. */
  public static @Nullable StreamViewType create(@Nullable StreamSpecification asked) {
    if (asked == null) {
      return null;
    }
    checkViewType(
        asked,
        "Table is being created with a stream enabled, UpdateViewType is required",
        "Table is being created with a stream disabled, UpdateViewType should not be specified");
    return asked.streamViewType();
  }

  /** Checks what UpdateTable asks for, whatever the table is like. */
  static void checkUpdate(StreamSpecification asked) {
    checkViewType(
        asked,
        "If stream is being enabled then UpdateViewType is required",
        "If stream is being disabled, then UpdateViewType must not be specified");
  }

  /** A view type is given if the stream is enabled, and only then. */
  private static void checkViewType(StreamSpecification asked, String missing, String superfluous) {
    boolean isGiven = asked.streamViewType() != null;
    if (asked.streamEnabled() != isGiven) {
      throw ApiException.invalidValues(isGiven ? superfluous : missing);
    }
  }

  /** What {@code table} makes of its items after UpdateTable. */
  public static DerivedData update(
      TableDescriptor table, StreamSpecification asked, TableMaker maker, long now) {
    DerivedData derived = table.derived();
    StreamDescriptor enabled = derived.enabledStream();
    List<StreamDescriptor> streams = new ArrayList<>(derived.streams());
    StreamViewType viewType = asked.streamViewType();
    if (asked.streamEnabled() && viewType != null) {
      if (enabled != null) {
        throw ApiException.validation(
            "Table already has an enabled stream: TableName: " + table.name());
      }
      streams.add(maker.stream(table.name(), streams, viewType, now));
    } else {
      if (enabled == null) {
        throw ApiException.validation("Table has no stream to disable: TableName: " + table.name());
      }
      streams.removeLast();
      streams.add(enabled.disabledAt(now));
    }
    return derived.withStreams(streams);
  }
}
