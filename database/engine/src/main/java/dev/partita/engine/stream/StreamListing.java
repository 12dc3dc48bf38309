package dev.partita.engine.stream;

import dev.partita.engine.metadata.DeletedTable;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.ListStreamsRequest;
import dev.partita.model.api.ListStreamsResponse;
import dev.partita.model.api.StreamSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * ListStreams: ordered by table, then by label, newest first, so that a page can begin where a
 * stream was that is gone by now.
 *
 * <p>Source: answers of AWS, October 2026.
 */
final class StreamListing {
  private static final int LIMIT_DEFAULT = 100;

  private final StreamDirectory directory;
  private final ServerIdentity identity;

  StreamListing(StreamDirectory directory, ServerIdentity identity) {
    this.directory = directory;
    this.identity = identity;
  }

  ListStreamsResponse list(ListStreamsRequest request) {
    StreamArn start = start(request);
    int limit = request.limit() == null ? LIMIT_DEFAULT : request.limit();
    List<StreamSummary> page = new ArrayList<>();
    String only = request.tableName();
    String name = only != null ? only : start != null ? start.tableName() : nameAfter("");
    for (; name != null; name = only == null ? nameAfter(name) : null) {
      NavigableSet<String> labels = labels(name);
      if (start != null && start.tableName().equals(name)) {
        labels = labels.headSet(start.label(), false);
      }
      for (String label : labels.descendingSet()) {
        page.add(new StreamSummary(identity.streamArn(name, label), name, label));
        if (page.size() == limit) {
          // Even if nothing follows.
          return new ListStreamsResponse(page, page.getLast().streamArn());
        }
      }
    }
    return new ListStreamsResponse(page, null);
  }

  private static @Nullable StreamArn start(ListStreamsRequest request) {
    String arn = request.exclusiveStartStreamArn();
    if (arn == null) {
      return null;
    }
    StreamArn start = StreamArn.parse(arn);
    if (start == null) {
      throw StreamErrors.invalidStreamArn();
    }
    if (request.tableName() != null && !request.tableName().equals(start.tableName())) {
      throw StreamErrors.invalidStart(arn);
    }
    return start;
  }

  /** The next name of a live or deleted table; null if there is none. */
  private @Nullable String nameAfter(String name) {
    String live = directory.catalog().tables().higherKey(name);
    String deleted = directory.catalog().deletedTables().nameAfter(name);
    return live == null || (deleted != null && deleted.compareTo(live) < 0) ? deleted : live;
  }

  /** The labels of the streams of all tables that have or had this name. */
  private NavigableSet<String> labels(String name) {
    NavigableSet<String> labels = new TreeSet<>();
    TableDescriptor live = directory.catalog().find(name);
    if (live != null) {
      live.derived().streams().forEach(stream -> labels.add(stream.label()));
    }
    for (DeletedTable deleted : directory.catalog().deletedTables().named(name)) {
      deleted.streams().forEach(stream -> labels.add(stream.label()));
    }
    return labels;
  }
}
