package dev.partita.inspect.trial;

import dev.partita.inspect.remedy.Read;
import dev.partita.inspect.remedy.Remedy;
import dev.partita.inspect.remedy.Rewrite;
import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.AttributeKinds;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeySchema;
import dev.partita.model.ValueOrder;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.model.expression.Projection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The trials of one table. It reads and copies the table when first needed. Not thread-safe. */
public final class TableTrials implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(TableTrials.class);
  private static final Verdict.Untried GONE = new Verdict.Untried("the table no longer exists");

  private final Trials trials;
  private final TableUse table;
  private final List<Read> reads;
  private final StoredTables.@Nullable Items stored;
  private final String name;
  private @Nullable Survey survey;
  private @Nullable Copy original;
  private Verdict.@Nullable Untried obstacle;

  /** {@code reads} are the samples of all patterns of the table. */
  public TableTrials(Trials trials, TableUse table, List<Read> reads) {
    this.trials = trials;
    this.table = table;
    this.reads = reads;
    this.name =
        Stream.concat(reads.stream().map(Read::table), Stream.of(table.name()))
            .distinct()
            .filter(each -> trials.tables().find(table.name(), each) != null)
            .findFirst()
            .orElse(table.name());
    this.stored = trials.tables().find(table.name(), name);
    this.obstacle = stored == null ? GONE : null;
  }

  /** Whether the table is still stored. */
  public boolean exists() {
    return stored != null;
  }

  /** Whether one of these reads named the stored table. In a test suite, names differ. */
  public boolean covers(List<Read> some) {
    return some.stream().anyMatch(read -> read.table().equals(name));
  }

  /** The counts of the stored items; null if they cannot be read. */
  public @Nullable Survey survey() {
    if (survey == null && obstacle == null) {
      survey = read(_ -> false);
    }
    return survey;
  }

  /** Whether a table or index has many partition keys; null if that cannot be found out. */
  public @Nullable Boolean hasManyKeys(String index) {
    Survey known =
        survey != null || obstacle != null ? survey : read(some -> some.hasManyKeys(index));
    if (known == null || !(known.hasManyKeys(index) || known.hasReadAll())) {
      return null;
    }
    return known.hasManyKeys(index);
  }

  /** Whether it is for lack of time, if the stored items are not all known. */
  public boolean isOutOfTime() {
    return obstacle == null || obstacle.isOutOfTime() || survey != null;
  }

  private @Nullable Survey read(Predicate<Survey> isEnough) {
    Survey begun = new Survey(table, reads, trials.copyBytesMax());
    try {
      begun.read(Objects.requireNonNull(stored), trials, isEnough);
      return begun;
    } catch (IOException | RuntimeException failure) {
      // The table or its account may be deleted meanwhile.
      LOGGER.debug("failed to read a table for a trial", failure);
      obstacle = trials.untried("the table could not be read");
      return null;
    }
  }

  /** Runs the reads of a remedy in both forms. */
  public Verdict run(Remedy remedy) {
    Survey items = survey();
    List<Rewrite> rewrites =
        remedy.rewrites().stream().filter(each -> each.read().table().equals(name)).toList();
    if (items == null || obstacle != null || rewrites.isEmpty()) {
      return Objects.requireNonNullElse(obstacle, GONE);
    }
    try {
      Copy before = original(items);
      if (!remedy.target().isMissing()) {
        return compare(remedy.target(), rewrites, before, before, items);
      }
      try (Copy after = new Copy(trials, name)) {
        try {
          after.load(
              List.of(Target.of(table.own()), remedy.target()), prepared(items, remedy.target()));
        } catch (ApiException rejected) {
          return rejection(rejected, "the index cannot be created or filled");
        }
        return compare(remedy.target(), rewrites, before, after, items);
      }
    } catch (ApiException rejected) {
      // Its message could quote an item.
      LOGGER.debug("failed to copy a table or to repeat a read", rejected);
      return new Verdict.Untried("the table could not be copied, or the read not be repeated");
    } catch (IOException failure) {
      return trials.untried(String.valueOf(failure.getMessage()));
    }
  }

  private static Verdict rejection(ApiException rejected, String reason) {
    if (rejected.error().type() != ErrorType.VALIDATION) {
      throw rejected;
    }
    return new Verdict.Failed(reason);
  }

  private Copy original(Survey items) throws IOException {
    if (original == null) {
      Copy copy = new Copy(trials, name);
      original = copy;
      try {
        copy.load(table.resources().stream().map(Target::of).toList(), items.sample());
      } catch (IOException | RuntimeException failure) {
        obstacle = trials.untried("the table could not be copied");
        throw failure;
      }
    }
    return original;
  }

  /**
   * What the index holds of the items: nothing else of this copy is read. An item with a value that
   * the index rejects is left out, as its preparation leaves it out of the index.
   */
  private List<Item> prepared(Survey items, Target target) {
    KeySchema tableKey = table.own().key();
    return items.sample().stream()
        .filter(item -> Survey.has(item, target.key().attributes()))
        .map(item -> target.projection().project(item, target.key(), tableKey))
        .toList();
  }

  private static Item without(Item item, List<String> names) {
    Map<String, AttributeValue> attributes = new HashMap<>(item.attributes());
    names.forEach(attributes::remove);
    return Item.of(attributes);
  }

  private Verdict compare(
      Target target, List<Rewrite> rewrites, Copy before, Copy after, Survey items)
      throws IOException {
    List<Verdict.Run> runs = new ArrayList<>();
    long found = 0;
    for (Rewrite rewrite : rewrites) {
      Copy.Pages expected = before.read(rewrite.read().operation(), List.of(rewrite.read().body()));
      Copy.Pages actual;
      try {
        actual = after.read(rewrite.operation(), rewrite.requests());
      } catch (ApiException rejected) {
        return rejection(rejected, "the rewritten request is invalid");
      }
      String difference = difference(rewrite, expected, actual);
      if (difference != null) {
        return new Verdict.Failed(difference);
      }
      found += expected.count;
      runs.add(new Verdict.Run(rewrite, expected.units, actual.units));
    }
    int copied = items.sample().size();
    boolean isPartial = copied < items.itemCount() || !items.hasReadAll();
    if (found == 0) {
      return new Verdict.Untried(
          "none of the recorded requests finds an item " + (isPartial ? "in the sample" : "now"));
    }
    AttributeKinds kinds = items.kinds();
    boolean isChecked =
        target.key().attributes().stream()
            .allMatch(key -> kinds.knows(key.name()) && table.written().knows(key.name()));
    String index = target.index();
    long rows =
        items.sample().stream().filter(item -> Survey.has(item, target.key().attributes())).count();
    return new Verdict.Passed(
        runs,
        copied,
        isPartial || !isChecked,
        (after.writeUnits(index) - before.writeUnits(index)) / copied,
        after.writeUnits(index) / Math.max(1, rows),
        (after.bytes(index) - before.bytes(index)) * items.itemCount() / copied);
  }

  private static @Nullable String difference(
      Rewrite rewrite, Copy.Pages expected, Copy.Pages actual) {
    if (expected.count != actual.count) {
      return String.format(
          Locale.ROOT,
          "it returns %,d item%s instead of %,d",
          actual.count,
          actual.count == 1 ? "" : "s",
          expected.count);
    }
    Read read = rewrite.read();
    List<Item> items = actual.items;
    for (String attribute : rewrite.sortBy().reversed()) {
      Comparator<Item> ascending =
          Comparator.comparing(
              item -> item.get(attribute), Comparator.nullsFirst(ValueOrder::compare));
      items.sort(read.isDescending() ? ascending.reversed() : ascending);
    }
    if (!rewrite.added().isEmpty()) {
      items.replaceAll(item -> without(item, rewrite.added()));
    }
    if (!counts(items).equals(counts(expected.items))) {
      return "it returns other items or attributes";
    }
    // Items with equal sort keys of an index have no defined order.
    boolean hasTies = !read.source().index().isEmpty();
    Projection order = hasTies ? Projection.ofAttributes(read.order()) : Projection.all();
    for (int place = 0; !read.order().isEmpty() && place < items.size(); place++) {
      if (!order.project(items.get(place)).equals(order.project(expected.items.get(place)))) {
        return "it returns the items in another order";
      }
    }
    return null;
  }

  private static Map<Item, Long> counts(List<Item> items) {
    return items.stream().collect(Collectors.groupingBy(item -> item, Collectors.counting()));
  }

  @Override
  public void close() {
    if (original != null) {
      original.close();
    }
  }
}
