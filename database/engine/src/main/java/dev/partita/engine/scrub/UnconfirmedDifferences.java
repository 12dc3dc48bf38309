package dev.partita.engine.scrub;

import dev.partita.base.Bytes;
import dev.partita.engine.group.ChangesPart;
import dev.partita.engine.group.LoggedChange;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.scrub.Difference.Problem;
import dev.partita.engine.scrub.RowReads.Read;
import dev.partita.model.Item;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rows of global indexes that did not match their items, until it is known whether that is a real
 * difference or a change on its way.
 *
 * <p>To judge one: note up to which change the indexes have followed the item's partition, then
 * read item and row, then read the partition's change log from there to its end. If it has no
 * change of the item, then item and row did not change meanwhile, and the index had applied every
 * change of the item: the difference is real. Otherwise it is judged again later.
 */
final class UnconfirmedDifferences {
  /** When this many wait, they are judged before more are added. */
  static final int PENDING_MAX = 1_000;

  private static final int ROUNDS_MAX = 600;
  private static final int LOG_RECORDS_MAX = 4_096;
  private static final long LOG_BYTES_MAX = 16 << 20;

  private final TableCatalog catalog;
  private final TableDescriptor table;
  private final RowReads reads;
  private final Findings findings;
  private List<Candidate> fresh = new ArrayList<>();
  private List<Candidate> pending = new ArrayList<>();

  UnconfirmedDifferences(
      TableCatalog catalog, TableDescriptor table, RowReads reads, Findings findings) {
    this.catalog = catalog;
    this.table = table;
    this.reads = reads;
    this.findings = findings;
  }

  /**
   * An item, and the key of a row that may be superfluous; null if the item's own row is in doubt.
   */
  private static final class Candidate {
    final PropagatedIndex index;
    final byte[] itemKey;
    final byte @Nullable [] rowKey;
    int rounds;

    Candidate(PropagatedIndex index, byte[] itemKey, byte @Nullable [] rowKey) {
      this.index = index;
      this.itemKey = itemKey;
      this.rowKey = rowKey;
    }
  }

  /** What was read for a candidate. */
  private record Look(
      Candidate candidate,
      byte @Nullable [] expectedKey,
      @Nullable Item expected,
      boolean damaged,
      boolean missed) {}

  /** Adds an item whose row is missing or different. */
  void addItem(PropagatedIndex index, byte[] itemKey) {
    fresh.add(new Candidate(index, itemKey, null));
  }

  /** Adds a row that its item does not have. */
  void addRow(PropagatedIndex index, byte[] itemKey, byte[] rowKey) {
    fresh.add(new Candidate(index, itemKey, rowKey));
  }

  boolean isEmpty() {
    return fresh.isEmpty() && pending.isEmpty();
  }

  boolean isFull() {
    return pending.size() >= PENDING_MAX;
  }

  /** Judges those that were added since the last time; what cannot be judged yet has to wait. */
  void judgeFresh() {
    List<Candidate> looked = fresh;
    fresh = new ArrayList<>();
    pending.addAll(judge(looked));
  }

  /** Judges those that wait; to be called some time after the last call. */
  void judgePending() {
    List<Candidate> still = new ArrayList<>();
    for (Candidate candidate : judge(pending)) {
      if (++candidate.rounds < ROUNDS_MAX) {
        still.add(candidate);
      } else {
        findings.unsettled++;
      }
    }
    pending = still;
  }

  /** Those that cannot be judged yet. */
  private List<Candidate> judge(List<Candidate> candidates) {
    Map<PartitionPlacement, List<Candidate>> bySource = new LinkedHashMap<>();
    for (Candidate candidate : candidates) {
      bySource
          .computeIfAbsent(
              table.partitionMap().placement(candidate.itemKey), _ -> new ArrayList<>())
          .add(candidate);
    }
    List<Candidate> undecided = new ArrayList<>();
    bySource.forEach((source, ofSource) -> judge(source, ofSource, undecided));
    return undecided;
  }

  private void judge(
      PartitionPlacement source, List<Candidate> candidates, List<Candidate> undecided) {
    PartitionFigures before = reads.figures(source);
    List<Look> looks = look(candidates);
    List<Read> found = rowsOf(looks);
    Set<Bytes> moving = before == null ? null : changedSince(source, before.indexedThrough());
    for (int place = 0; place < looks.size(); place++) {
      Look look = looks.get(place);
      if (isGone(look.candidate.index)) {
        continue; // Its rows go as well, or have gone.
      }
      if (moving == null
          || look.missed
          || found.get(place).missed()
          || moving.contains(Bytes.wrap(look.candidate.itemKey))) {
        undecided.add(look.candidate);
      } else if (!look.damaged) {
        report(look, found.get(place));
      }
    }
  }

  private List<Look> look(List<Candidate> candidates) {
    List<Read> items =
        reads.now(
            table.partitionMap(), candidates.stream().map(candidate -> candidate.itemKey).toList());
    List<Look> looks = new ArrayList<>(candidates.size());
    for (int place = 0; place < candidates.size(); place++) {
      Candidate candidate = candidates.get(place);
      StoredItem item = items.get(place).row();
      byte[] key = item == null ? null : candidate.index.rowKey(candidate.itemKey, item.item());
      Item row =
          item == null || key == null ? null : candidate.index.row(table.keySchema(), item.item());
      Read read = items.get(place);
      looks.add(new Look(candidate, key, row, read.damaged(), read.missed()));
    }
    return looks;
  }

  /**
   * The row in doubt of each candidate: the one at its row key, none if the item has its row there
   * after all; without a row key, the one where the item should have its row.
   */
  private List<Read> rowsOf(List<Look> looks) {
    List<Read> rows = new ArrayList<>(looks.size());
    for (Look look : looks) {
      byte[] suspected = look.candidate.rowKey;
      byte[] key =
          suspected == null
              ? look.expectedKey
              : Arrays.equals(suspected, look.expectedKey) ? null : suspected;
      rows.add(
          key == null
              ? Read.NOTHING
              : reads.now(look.candidate.index.partitionMap(), List.of(key)).getFirst());
    }
    return rows;
  }

  /**
   * Items with changes that the indexes may not have applied; null if there are too many, or nobody
   * knows.
   */
  private @Nullable Set<Bytes> changedSince(PartitionPlacement source, long through) {
    ChangesPart part = reads.changes(source, through + 1, LOG_RECORDS_MAX, LOG_BYTES_MAX);
    if (part == null) {
      return null;
    }
    List<LoggedChange> changes = part.changes();
    Set<Bytes> keys = new HashSet<>();
    long bytes = 0;
    for (LoggedChange change : changes) {
      keys.add(Bytes.wrap(change.record().itemKey()));
      bytes += change.recordBytes();
    }
    boolean whole = changes.size() < LOG_RECORDS_MAX && bytes < LOG_BYTES_MAX;
    return whole && part.after().changeLog().trimmedThrough() <= through ? keys : null;
  }

  private boolean isGone(PropagatedIndex index) {
    TableDescriptor now = catalog.find(table.tableId());
    PropagatedIndex present = now == null ? null : now.derived().propagatedIndex(index.number());
    return present == null || !present.servesReads();
  }

  /**
   * Reports a confirmed difference. A superfluous row proves nothing about the row that its item
   * should have: that is a candidate of its own.
   */
  private void report(Look look, Read found) {
    Candidate candidate = look.candidate;
    byte[] suspected = candidate.rowKey;
    byte[] expectedKey = look.expectedKey;
    Item expected = look.expected;
    StoredItem row = found.row();
    if (suspected != null) {
      if (row != null) {
        findings.row(candidate.index.name(), Problem.SUPERFLUOUS, candidate.itemKey, suspected);
      }
    } else if (expectedKey != null && expected != null && !found.damaged()) {
      if (row == null) {
        findings.row(candidate.index.name(), Problem.MISSING, candidate.itemKey, expectedKey);
      } else if (!Findings.isAsExpected(expected, row)) {
        findings.differentRow(
            candidate.index.name(), candidate.itemKey, expectedKey, expected, row);
      }
    }
  }
}
