package dev.partita.engine.scrub;

import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks one table: its partitions one after another, then the partitions of its indexes, then the
 * differences that could not be judged at once.
 */
final class TableScrub implements ScrubPart {
  private final TableCatalog catalog;
  private final ScrubScope scope;
  private final UnconfirmedDifferences unconfirmed;

  /** What is still to be done; each takes its snapshot when its turn comes. */
  private final Queue<Supplier<ScrubPart>> rest = new ArrayDeque<>();

  private @Nullable ScrubPart current;

  TableScrub(TableCatalog catalog, ScrubScope scope, RowReads reads, Findings findings) {
    this.catalog = catalog;
    this.scope = scope;
    this.unconfirmed = new UnconfirmedDifferences(catalog, scope.table(), reads, findings);
    for (LocalIndex index : scope.localIndexes()) {
      findings.index(index.name(), index.kind(), "");
    }
    for (PropagatedIndex index : scope.table().derived().propagatedIndexes()) {
      if (scope.everything() && !index.servesReads()) {
        findings.index(index.name(), index.kind(), "the index is " + index.status());
      }
    }
    for (PartitionPlacement placement : scope.table().partitions()) {
      if (scope.groups().test(placement.group())) {
        rest.add(() ->
            new TablePartitionScrub(
                scope, presentTable(), placement, reads, unconfirmed, findings));
      }
    }
    for (PropagatedIndex index : scope.propagatedIndexes()) {
      findings.index(index.name(), index.kind(), "");
      for (int place = 0; place < index.partitionMap().partitions().size(); place++) {
        int partitionIndex = place;
        if (scope.groups().test(index.partitionMap().partitions().get(place).group())) {
          rest.add(() ->
              new PropagatedRowWalk(scope, index, partitionIndex, reads, unconfirmed, findings));
        }
      }
    }
  }

  private TableDescriptor presentTable() {
    TableDescriptor now = catalog.find(scope.table().tableId());
    return now == null ? scope.table() : now;
  }

  @Override
  public Progress step() {
    if (unconfirmed.isFull()) {
      unconfirmed.judgePending();
      return Progress.WAIT;
    }
    ScrubPart part = current;
    if (part == null) {
      Supplier<ScrubPart> next = rest.poll();
      if (next == null) {
        return finish();
      }
      part = next.get();
      current = part;
    }
    if (part.step() == Progress.DONE) {
      current = null;
      part.close();
    }
    unconfirmed.judgeFresh();
    return Progress.MORE;
  }

  private Progress finish() {
    if (unconfirmed.isEmpty()) {
      return Progress.DONE;
    }
    unconfirmed.judgePending();
    return unconfirmed.isEmpty() ? Progress.DONE : Progress.WAIT;
  }

  @Override
  public void close() {
    if (current != null) {
      current.close();
    }
  }
}
