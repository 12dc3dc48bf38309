package dev.partita.engine.scrub;

import dev.partita.engine.group.ExpiringItem;
import dev.partita.engine.group.ExpiryCursor;
import dev.partita.engine.group.ExpiryTime;
import dev.partita.engine.group.GroupSnapshot;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.scrub.Difference.Problem;
import dev.partita.engine.scrub.RowReads.Read;
import java.util.List;

/** Finds superfluous expiry marks in a partition by looking up the item of each. */
final class ExpiryWalk implements ScrubPart {
  private static final int MARKS_MAX = 256;

  private final PartitionDescriptor partition;
  private final GroupSnapshot snapshot;
  private final Findings findings;
  private final ExpiryCursor cursor;

  ExpiryWalk(PartitionDescriptor partition, GroupSnapshot snapshot, Findings findings) {
    this.partition = partition;
    this.snapshot = snapshot;
    this.findings = findings;
    this.cursor = snapshot.derived().expiryMarks(partition);
  }

  @Override
  public Progress step() {
    ExpiryCursor.Page page = cursor.next(Long.MAX_VALUE, MARKS_MAX);
    List<ExpiringItem> marks = page.items();
    List<Read> items =
        RowReads.each(marks.stream().map(ExpiringItem::key).toList(), snapshot.items()::read);
    for (int place = 0; place < marks.size(); place++) {
      ExpiringItem mark = marks.get(place);
      if (!items.get(place).damaged() && !fits(mark, items.get(place))) {
        findings.expiryMark(Problem.SUPERFLUOUS, mark.key(), mark.second());
      }
    }
    findings.expiryMarks += marks.size();
    return page.nextSecond() == ExpiryCursor.END ? Progress.DONE : Progress.MORE;
  }

  private boolean fits(ExpiringItem mark, Read item) {
    String attribute = partition.schema().timeToLiveAttribute();
    StoredItem stored = item.row();
    Long second =
        attribute == null || stored == null ? null : ExpiryTime.of(stored.item(), attribute);
    return second != null && second == mark.second();
  }

  @Override
  public void close() {
    cursor.close();
  }
}
