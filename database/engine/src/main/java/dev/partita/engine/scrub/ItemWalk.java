package dev.partita.engine.scrub;

import dev.partita.engine.group.ExpiringItem;
import dev.partita.engine.group.ExpiryTime;
import dev.partita.engine.group.GroupSnapshot;
import dev.partita.engine.group.ItemCursor;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.scrub.Difference.Problem;
import dev.partita.engine.scrub.RowPage.Row;
import dev.partita.engine.scrub.RowReads.Read;
import dev.partita.model.Item;
import dev.partita.storage.Direction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds missing or different index rows and expiry marks by looking up those of each item. */
final class ItemWalk implements ScrubPart {
  private static final String WHERE = "the table";

  private final ScrubScope scope;
  private final PartitionDescriptor partition;
  private final GroupSnapshot snapshot;
  private final RowReads reads;
  private final UnconfirmedDifferences unconfirmed;
  private final Findings findings;
  private final @Nullable String expiryAttribute;
  private final ItemCursor cursor;
  private long items;
  private long itemBytes;

  /**
   * A walk over a partition.
   *
   * @param expiryAttribute items that expire by it must be marked; null for none
   */
  ItemWalk(
      ScrubScope scope,
      PartitionDescriptor partition,
      GroupSnapshot snapshot,
      RowReads reads,
      UnconfirmedDifferences unconfirmed,
      Findings findings,
      @Nullable String expiryAttribute) {
    this.scope = scope;
    this.partition = partition;
    this.snapshot = snapshot;
    this.reads = reads;
    this.unconfirmed = unconfirmed;
    this.findings = findings;
    this.expiryAttribute = expiryAttribute;
    this.cursor = snapshot.items().cursor(partition.range(), Direction.FORWARD);
  }

  /** How many items were read. */
  long items() {
    return items;
  }

  /** The sum of their sizes. */
  long itemBytes() {
    return itemBytes;
  }

  /** The row that an index should have for an item. */
  private record Expected(byte[] itemKey, byte[] rowKey, Item row) {}

  @Override
  public Progress step() {
    RowPage page = RowPage.read(cursor, WHERE, findings);
    for (Row row : page.rows()) {
      items++;
      itemBytes += row.stored().size();
      findings.items++;
      findings.itemBytes += row.stored().size();
    }
    for (LocalIndex index : scope.localIndexes()) {
      checkLocal(index, page.rows());
    }
    for (PropagatedIndex index : scope.propagatedIndexes()) {
      checkPropagated(index, page.rows());
    }
    if (expiryAttribute != null) {
      checkMarks(expiryAttribute, page.rows());
    }
    return page.isLast() ? Progress.DONE : Progress.MORE;
  }

  private List<Expected> expected(Index index, List<Row> rows) {
    List<Expected> expected = new ArrayList<>(rows.size());
    for (Row row : rows) {
      Item item = row.stored().item();
      byte[] rowKey = index.rowKey(row.key(), item);
      if (rowKey != null) {
        expected.add(new Expected(row.key(), rowKey, index.row(scope.table().keySchema(), item)));
      }
    }
    findings.index(index.name()).rowsExpected += expected.size();
    return expected;
  }

  private void checkLocal(LocalIndex index, List<Row> rows) {
    List<Expected> expected = expected(index, rows);
    List<Read> found =
        RowReads.each(
            expected.stream().map(Expected::rowKey).toList(), snapshot.derived()::localIndexRows);
    for (int place = 0; place < expected.size(); place++) {
      Expected should = expected.get(place);
      Read is = found.get(place);
      StoredItem row = is.row();
      if (row == null) {
        if (!is.damaged()) {
          findings.row(index.name(), Problem.MISSING, should.itemKey, should.rowKey);
        }
      } else if (!Findings.isAsExpected(should.row, row)) {
        findings.differentRow(index.name(), should.itemKey, should.rowKey, should.row, row);
      }
    }
  }

  private void checkPropagated(PropagatedIndex index, List<Row> rows) {
    List<Expected> expected = expected(index, rows);
    List<Read> found =
        reads.now(index.partitionMap(), expected.stream().map(Expected::rowKey).toList());
    for (int place = 0; place < expected.size(); place++) {
      Expected should = expected.get(place);
      StoredItem row = found.get(place).row();
      boolean fits = row != null && Findings.isAsExpected(should.row, row);
      if (!fits && !found.get(place).damaged()) {
        unconfirmed.addItem(index, should.itemKey);
      }
    }
  }

  private void checkMarks(String attribute, List<Row> rows) {
    List<ExpiringItem> expiring = new ArrayList<>();
    for (Row row : rows) {
      Long second = ExpiryTime.of(row.stored().item(), attribute);
      if (second != null) {
        expiring.add(new ExpiringItem(second, row.key()));
      }
    }
    List<Boolean> marked = snapshot.derived().areMarked(partition, expiring);
    for (int place = 0; place < expiring.size(); place++) {
      if (!marked.get(place)) {
        ExpiringItem item = expiring.get(place);
        findings.expiryMark(Problem.MISSING, item.key(), item.second());
      }
    }
  }

  @Override
  public void close() {
    cursor.close();
  }
}
