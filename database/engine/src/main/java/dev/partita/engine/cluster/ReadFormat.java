package dev.partita.engine.cluster;

import dev.partita.engine.group.PageRequest;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.PlacedKey;
import dev.partita.model.expression.ExpressionDecoder;
import dev.partita.model.expression.ExpressionEncoder;
import dev.partita.model.expression.Projection;
import dev.partita.storage.Direction;
import dev.partita.storage.format.KeyRange;
import java.util.List;

/** The bytes of a read within a message; see docs/internals/formats.md. */
final class ReadFormat {
  private static final int ITEMS = 1;
  private static final int OBSERVE = 2;
  private static final int PAGE = 3;
  private static final int FIGURES = 4;
  private static final int CHANGES = 5;
  private static final int KEYS = 6;
  private static final int EXPIRING = 7;
  private static final int VERSIONS = 8;
  private static final int SEARCH = 9;

  private ReadFormat() {}

  /** What another node asks for. */
  sealed interface Read {
    /** Whether another replica than the leader may answer it. */
    default boolean mayBeBehind() {
      return switch (this) {
        case Items items -> !items.consistent();
        case Page page -> !page.request().consistent();
        case Figures figures -> !figures.consistent();
        case Search _ -> true;
        case Observe _, Changes _, Keys _, Expiring _, Versions _ -> false;
      };
    }

    record Items(List<PlacedKey> keys, boolean consistent) implements Read {}

    record Observe(List<PlacedKey> keys, boolean withItems) implements Read {}

    record Page(PageRequest request) implements Read {}

    record Search(int indexNumber, byte[] query) implements Read {}

    record Figures(List<PartitionId> partitions, boolean consistent) implements Read {}

    record Changes(PartitionId partition, long firstSequence, int recordsMax, long bytesMax)
        implements Read {}

    record Expiring(PartitionId partition, long firstSecond, long lastSecond, int itemsMax)
        implements Read {}

    record Versions(PartitionId partition, KeyRange range, long bytesMax) implements Read {}

    record Keys(PartitionId partition, KeyRange range, int itemsMax, long bytesMax)
        implements Read {}
  }

  static void write(MessageWriter out, Read read) {
    switch (read) {
      case Read.Items(List<PlacedKey> keys, boolean consistent) ->
          keys(out.tag(ITEMS), keys).flag(consistent);
      case Read.Observe(List<PlacedKey> keys, boolean withItems) ->
          keys(out.tag(OBSERVE), keys).flag(withItems);
      case Read.Page(PageRequest request) -> page(out.tag(PAGE), request);
      case Read.Search(int index, byte[] query) -> out.tag(SEARCH).number(index).bytes(query);
      case Read.Figures(List<PartitionId> partitions, boolean consistent) ->
          out.tag(FIGURES)
              .list(partitions, partition -> out.number(partition.value()))
              .flag(consistent);
      case Read.Changes(PartitionId partition, long firstSequence, int recordsMax, long bytesMax) ->
          out.tag(CHANGES)
              .number(partition.value())
              .number(firstSequence)
              .number(recordsMax)
              .number(bytesMax);
      case Read.Expiring(PartitionId partition, long firstSecond, long lastSecond, int itemsMax) ->
          out.tag(EXPIRING)
              .number(partition.value())
              .number(firstSecond)
              .number(lastSecond)
              .number(itemsMax);
      case Read.Versions(PartitionId partition, KeyRange range, long bytesMax) ->
          out.tag(VERSIONS)
              .number(partition.value())
              .bytes(range.start())
              .bytes(range.end())
              .number(bytesMax);
      case Read.Keys(PartitionId partition, KeyRange range, int itemsMax, long bytesMax) ->
          out.tag(KEYS)
              .number(partition.value())
              .bytes(range.start())
              .bytes(range.end())
              .number(itemsMax)
              .number(bytesMax);
    }
  }

  private static MessageWriter keys(MessageWriter out, List<PlacedKey> keys) {
    return out.list(keys, key -> out.number(key.partition().value()).bytes(key.key()));
  }

  private static void page(MessageWriter out, PageRequest request) {
    out.number(request.partition().value())
        .bytes(request.range().start())
        .bytes(request.range().end())
        .flag(request.direction() == Direction.FORWARD)
        .number(request.localIndex())
        .flag(request.fetchesItems());
    ItemWriteFormat.condition(out, request.filter());
    Projection projection = request.projection();
    out.flag(projection != null);
    if (projection != null) {
      out.bytes(ExpressionEncoder.encode(projection));
    }
    PageRequest.Bounds bounds = request.bounds();
    out.list(request.startKey(), out::text)
        .number(bounds.items())
        .number(bounds.bytes())
        .number(bounds.fetchedBytes())
        .number(bounds.filterBytes())
        .flag(request.consistent())
        .tag(
            switch (request.charge()) {
              case BEGINS -> 0;
              case CONTINUES -> 1;
              case FREE -> 2;
            });
  }

  static Read read(MessageReader in) {
    int tag = in.tag();
    return switch (tag) {
      case ITEMS -> new Read.Items(keys(in), in.flag());
      case OBSERVE -> new Read.Observe(keys(in), in.flag());
      case PAGE -> new Read.Page(page(in));
      case SEARCH -> new Read.Search(in.count(), in.bytes());
      case FIGURES -> new Read.Figures(in.list(() -> new PartitionId(in.number())), in.flag());
      case CHANGES ->
          new Read.Changes(new PartitionId(in.number()), in.number(), in.count(), in.number());
      case EXPIRING ->
          new Read.Expiring(new PartitionId(in.number()), in.number(), in.number(), in.count());
      case VERSIONS ->
          new Read.Versions(
              new PartitionId(in.number()), KeyRange.of(in.bytes(), in.bytes()), in.number());
      case KEYS ->
          new Read.Keys(
              new PartitionId(in.number()),
              KeyRange.of(in.bytes(), in.bytes()),
              in.count(),
              in.number());
      default -> throw MessageReader.unknown(tag);
    };
  }

  private static List<PlacedKey> keys(MessageReader in) {
    return in.list(() -> new PlacedKey(new PartitionId(in.number()), in.bytes()));
  }

  private static PageRequest page(MessageReader in) {
    return new PageRequest(
        new PartitionId(in.number()),
        KeyRange.of(in.bytes(), in.bytes()),
        in.flag() ? Direction.FORWARD : Direction.BACKWARD,
        in.count(),
        in.flag(),
        ItemWriteFormat.condition(in),
        in.flag() ? ExpressionDecoder.projection(in.bytes()) : null,
        in.list(in::text),
        new PageRequest.Bounds(in.count(), in.number(), in.number(), in.number()),
        in.flag(),
        charge(in));
  }

  private static PageRequest.Charge charge(MessageReader in) {
    int tag = in.tag();
    return switch (tag) {
      case 0 -> PageRequest.Charge.BEGINS;
      case 1 -> PageRequest.Charge.CONTINUES;
      case 2 -> PageRequest.Charge.FREE;
      default -> throw MessageReader.unknown(tag);
    };
  }
}
