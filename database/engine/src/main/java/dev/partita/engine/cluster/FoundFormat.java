package dev.partita.engine.cluster;

import dev.partita.engine.capacity.Throttle;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.group.ChangesPart;
import dev.partita.engine.group.ExpiringItem;
import dev.partita.engine.group.ExpiryCursor;
import dev.partita.engine.group.KeysPart;
import dev.partita.engine.group.LoggedChange;
import dev.partita.engine.group.NotLeadingException;
import dev.partita.engine.group.ObservedItem;
import dev.partita.engine.group.PagePart;
import dev.partita.engine.group.PartitionCounters;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.ThrottledException;
import dev.partita.engine.group.UnreachableException;
import dev.partita.engine.group.VersionsPart;
import dev.partita.engine.group.WrongPartitionException;
import dev.partita.model.Item;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The bytes of the answer to a read within a message; see docs/internals/formats.md. */
final class FoundFormat {
  private static final int FOUND = 1;
  private static final int TOO_LONG = 2;
  private static final int WRONG_PARTITION = 3;
  private static final int NOT_LEADING = 4;
  private static final int DAMAGED = 5;
  private static final int FAILED = 6;
  private static final int THROTTLED = 7;

  /** Units are halves. */
  private static final double UNITS = 2;

  private FoundFormat() {}

  /** What another node answers. */
  sealed interface Answer<T> {
    record Found<T>(T found) implements Answer<T> {}

    /** The answer has so many bytes; whoever asks again must allow them. */
    record TooLong<T>(int bytes) implements Answer<T> {}

    /** As {@link dev.partita.engine.group.Group} describes it. */
    record Failed<T>(RuntimeException failure) implements Answer<T> {}
  }

  static void items(MessageWriter out, List<@Nullable StoredItem> items) {
    out.tag(FOUND).list(items, item -> OutcomeFormat.item(out, item, true));
  }

  static List<@Nullable StoredItem> items(MessageReader in) {
    return in.list(() -> OutcomeFormat.item(in));
  }

  static void observed(MessageWriter out, List<ObservedItem> items, boolean withItems) {
    out.tag(FOUND)
        .list(
            items,
            item -> {
              OutcomeFormat.item(out, item.item(), withItems);
              out.flag(item.locked())
                  .number(item.sequence())
                  .number(item.term())
                  .number(item.deletionsBefore())
                  .number(item.deletionsAfter());
            });
  }

  static List<ObservedItem> observed(MessageReader in) {
    return in.list(() ->
        new ObservedItem(
            OutcomeFormat.item(in), in.flag(), in.number(), in.number(), in.number(), in.number()));
  }

  static void page(MessageWriter out, PagePart part) {
    out.tag(FOUND)
        .list(part.items(), out::item)
        .number(part.count())
        .number(part.scannedCount())
        .number(part.scannedBytes())
        .number(part.fetchedBytes())
        .number(Math.round(part.fetchUnits() * UNITS))
        .number(part.filterBytes())
        .flag(part.lastKey() != null);
    if (part.lastKey() != null) {
      out.item(part.lastKey());
    }
  }

  static PagePart page(MessageReader in) {
    return new PagePart(
        in.list(() -> in.sharedItem(Item.SIZE_UNKNOWN)),
        in.count(),
        in.count(),
        in.number(),
        in.number(),
        in.number() / UNITS,
        in.number(),
        in.flag() ? in.item() : null);
  }

  static void figures(MessageWriter out, List<@Nullable PartitionFigures> partitions) {
    out.tag(FOUND)
        .list(
            partitions,
            figures -> {
              out.flag(figures != null);
              if (figures != null) {
                figures(out, figures);
              }
            });
  }

  private static void figures(MessageWriter out, PartitionFigures figures) {
    out.bytes(figures.descriptor().encode())
        .bytes(figures.counters().encode())
        .bytes(figures.changeLog().encode())
        .number(figures.indexedThrough());
  }

  static List<@Nullable PartitionFigures> figures(MessageReader in) {
    return in.list(() -> in.flag() ? figuresOfOne(in) : null);
  }

  private static PartitionFigures figuresOfOne(MessageReader in) {
    return new PartitionFigures(
        PartitionDescriptor.decode(in.bytes()),
        PartitionCounters.decode(in.bytes()),
        ChangeLogState.decode(in.bytes()),
        in.number());
  }

  static void changes(MessageWriter out, ChangesPart part) {
    figures(out.tag(FOUND), part.before());
    out.list(
        part.changes(),
        change ->
            out.number(change.sequence()).bytes(change.record().encode(keyOf(change.sequence()))));
    figures(out, part.after());
  }

  static ChangesPart changes(MessageReader in) {
    return new ChangesPart(
        figuresOfOne(in),
        in.list(() -> {
          long sequence = in.number();
          byte[] record = in.bytes();
          return new LoggedChange(
              sequence, ChangeRecord.decode(keyOf(sequence), record), record.length);
        }),
        figuresOfOne(in));
  }

  /** What the checksum of a change record covers besides it, so that it is taken for no other. */
  private static byte[] keyOf(long sequence) {
    return ByteBuffer.allocate(Long.BYTES).putLong(sequence).array();
  }

  static void expiring(MessageWriter out, ExpiryCursor.Page page) {
    out.tag(FOUND)
        .list(page.items(), item -> out.number(item.second()).bytes(item.key()))
        .number(page.nextSecond());
  }

  static ExpiryCursor.Page expiring(MessageReader in) {
    return new ExpiryCursor.Page(
        in.list(() -> new ExpiringItem(in.number(), in.bytes())), in.number());
  }

  static void keys(MessageWriter out, KeysPart part) {
    out.tag(FOUND)
        .list(part.keys(), out::bytes)
        .number(part.itemBytes())
        .number(part.lastSequence())
        .number(part.unindexedAfter());
  }

  static KeysPart keys(MessageReader in) {
    return new KeysPart(in.list(in::bytes), in.number(), in.number(), in.number());
  }

  static void versions(MessageWriter out, VersionsPart part) {
    out.tag(FOUND)
        .list(part.writes(), write -> VersionedWriteFormat.write(out, write))
        .flag(part.hasMore());
  }

  static VersionsPart versions(MessageReader in) {
    return new VersionsPart(in.list(() -> VersionedWriteFormat.read(in)), in.flag());
  }

  static void searched(MessageWriter out, byte[] result) {
    out.tag(FOUND).bytes(result);
  }

  static void tooLong(MessageWriter out, int bytes) {
    out.tag(TOO_LONG).number(bytes);
  }

  /** Writes why nothing was read. */
  static void failure(MessageWriter out, RuntimeException failure, @Nullable String leader) {
    switch (failure) {
      case WrongPartitionException _ -> out.tag(WRONG_PARTITION);
      case NotLeadingException _ -> out.tag(NOT_LEADING).text(leader == null ? "" : leader);
      case ThrottledException throttled ->
          out.tag(THROTTLED)
              .number(throttled.tableId())
              .number(throttled.partition().value())
              .text(throttled.limit().name());
      case UnreachableException reason -> out.tag(FAILED).text(String.valueOf(reason.getMessage()));
      default -> DamageFormat.write(out.tag(DAMAGED), failure);
    }
  }

  /**
   * Reads an answer.
   *
   * @param found reads what is found
   * @param leader takes the name of the leader if another node does not lead; empty if unknown
   */
  static <T> Answer<T> read(
      MessageReader in,
      Function<MessageReader, T> found,
      java.util.function.Consumer<String> leader) {
    int tag = in.tag();
    return switch (tag) {
      case FOUND -> new Answer.Found<>(found.apply(in));
      case TOO_LONG -> new Answer.TooLong<>(in.count());
      case WRONG_PARTITION -> new Answer.Failed<>(new WrongPartitionException());
      case NOT_LEADING -> {
        leader.accept(in.text());
        yield new Answer.Failed<>(new NotLeadingException());
      }
      case THROTTLED ->
          new Answer.Failed<>(
              new ThrottledException(
                  in.count(), new PartitionId(in.number()), Throttle.Limit.valueOf(in.text())));
      case DAMAGED -> new Answer.Failed<>(DamageFormat.read(in));
      case FAILED -> new Answer.Failed<>(new UnreachableException(in.text()));
      default -> throw MessageReader.unknown(tag);
    };
  }
}
