package dev.partita.engine.operation.statement;

import dev.partita.base.Bytes;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.operation.read.ReadSource;
import dev.partita.engine.operation.read.TableSource;
import dev.partita.engine.operation.statement.StatementRead.Part;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeyEncoding;
import dev.partita.model.api.ApiException;
import dev.partita.model.expression.KeyBranch;
import dev.partita.model.expression.KeySelection;
import dev.partita.model.expression.SortKeyCondition;
import dev.partita.storage.Direction;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the reads of a WHERE clause into key ranges in the order in which they are read: collection
 * by collection, inside a collection by sort key. They do not overlap, so no item comes twice.
 *
 * <p>Source: AWS, "PartiQL select statements for DynamoDB", and answers of AWS, November 2026.
 */
final class StatementRanges {
  /** AWS's limit on the reads of one statement. */
  private static final int READS_MAX = 50;

  private StatementRanges() {}

  /**
   * The ranges of {@code reads}.
   *
   * @throws ApiException with AWS's text if some overlap, or there are more than 50
   */
  static List<Part> of(List<KeyBranch> reads, ReadSource source, StatementOrder order) {
    TreeMap<Bytes, List<Part>> collections = new TreeMap<>();
    for (KeyBranch read : reads) {
      collections
          .computeIfAbsent(
              Bytes.wrap(KeyEncoding.encode(read.partitionKey())), _ -> new ArrayList<>())
          .add(new Part(range(read, source), read.filter()));
    }
    List<Part> parts = new ArrayList<>(reads.size());
    for (List<Part> collection : inOrder(collections.values(), order.partitions())) {
      collection.sort(Comparator.comparing(part -> part.range().start()));
      checkSeparate(collection);
      parts.addAll(inOrder(collection, order.sortKeys()));
    }
    if (parts.size() > READS_MAX) {
      throw ApiException.validation("Too many decomposed read operations for a given query.");
    }
    return parts;
  }

  private static <T> List<T> inOrder(Collection<T> ascending, Direction direction) {
    List<T> ordered = List.copyOf(ascending);
    return direction == Direction.FORWARD ? ordered : ordered.reversed();
  }

  private static KeyRange range(KeyBranch read, ReadSource source) {
    KeyRange range = source.range(new KeySelection(List.of(read.partitionKey()), List.of(), null));
    KeyAttribute sortKey = source.key().sortKey();
    for (SortKeyCondition condition : read.sortKey()) {
      if (sortKey != null) {
        condition.values().forEach(value -> ItemKeys.encode(sortKey, value)); // Checks it.
      }
      range =
          range.intersection(
              source.range(new KeySelection(List.of(read.partitionKey()), List.of(), condition)));
    }
    // A table without sort key has one item in a collection.
    return source instanceof TableSource && source.key().sortKey() == null
        ? KeyRange.of(range.start().array(), KeyRange.after(range.start().array()))
        : range;
  }

  private static void checkSeparate(List<Part> ascending) {
    @Nullable Bytes end = null;
    for (Part part : ascending) {
      KeyRange range = part.range();
      if (range.isEmpty()) {
        continue;
      }
      if (end != null && range.start().compareTo(end) < 0) {
        throw ApiException.validation(
            "Overlapping conditions with range keys are not supported in where clause");
      }
      end = range.end();
    }
  }
}
