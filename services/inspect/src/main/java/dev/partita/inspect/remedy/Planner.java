package dev.partita.inspect.remedy;

import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.model.AttributeType;
import dev.partita.model.ItemSizes;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.ProjectionType;
import dev.partita.model.expression.FilterTerm;
import dev.partita.model.expression.Projection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proposes remedies for the filter of one access pattern. */
public final class Planner {
  private static final int KEY_ATTRIBUTES_MAX = 4;
  private static final int KEY_NAME_BYTES_MAX = 255;
  private static final int NAME_CHARACTERS_MAX = 200;
  private static final int TERMS_MAX = 4;

  private final TableUse table;
  private final List<Read> reads;
  private final Read first;
  private final List<Target> proposed;

  private Planner(TableUse table, List<Read> reads, List<Target> proposed) {
    this.proposed = proposed;
    this.table = table;
    this.reads = reads;
    this.first = reads.getFirst();
  }

  /**
   * The remedies that can express all these reads: existing keys first, then the indexes of other
   * findings, then new indexes by the number of patterns that they serve.
   *
   * @param proposed the new indexes of earlier findings
   * @param pending the reads of each pattern that gets its remedy later
   */
  public static List<Remedy> remedies(
      TableUse table, List<Read> reads, List<Target> proposed, List<List<Read>> pending) {
    if (!isRewritable(table, reads)) {
      return List.of();
    }
    List<Target> targets = new ArrayList<>(table.resources().stream().map(Target::of).toList());
    if (Headroom.of(table).indexes() > 0) {
      proposed.stream().filter(index -> serves(table, index, reads)).forEach(targets::add);
      List<List<Read>> needy = pending.stream().filter(each -> needsIndex(table, each)).toList();
      Planner planner = new Planner(table, reads, proposed);
      Map<KeySchema, List<List<Read>>> served = new LinkedHashMap<>();
      for (KeySchema key : planner.keys().filter(planner::isAllowed).toList()) {
        Target widest = new Target("", key, table.own().projected(), Target.Kind.NEW);
        served.put(key, needy.stream().filter(each -> serves(table, widest, each)).toList());
      }
      served.entrySet().stream()
          .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
          .map(each -> planner.index(each.getKey(), each.getValue()))
          .forEach(targets::add);
    }
    return targets.stream()
        .distinct()
        .map(target -> remedy(table, target, reads))
        .filter(Objects::nonNull)
        .toList();
  }

  private static boolean isRewritable(TableUse table, List<Read> reads) {
    return !reads.isEmpty() && unprojected(table, reads.getFirst()).isEmpty();
  }

  private static boolean needsIndex(TableUse table, List<Read> reads) {
    return table.resources().stream().noneMatch(each -> serves(table, Target.of(each), reads));
  }

  /** Whether an index has all items of these reads, whatever is stored, and can select them. */
  public static boolean serves(TableUse table, Target index, List<Read> reads) {
    Remedy remedy = isRewritable(table, reads) ? remedy(table, index, reads) : null;
    return remedy != null && unprovenKeys(table, remedy).isEmpty();
  }

  private static @Nullable Remedy remedy(TableUse table, Target target, List<Read> reads) {
    List<Rewrite> rewrites =
        reads.stream()
            .map(read -> new Rewriter(read, target, table.own().key()).rewrite())
            .filter(Objects::nonNull)
            .toList();
    return rewrites.size() == reads.size() ? new Remedy(target, rewrites) : null;
  }

  /** The filter's attributes that its index lacks. Another index would not find them absent. */
  public static List<String> unprojected(TableUse table, Read read) {
    Set<String> names = new TreeSet<>();
    read.filter().forEach(term -> names.addAll(term.condition().topLevelAttributes()));
    return read.source().projected().missing(names, read.source().key(), table.own().key());
  }

  /** Whether the queries of a remedy also work on this variant of its index. */
  public static boolean worksOn(TableUse table, Remedy remedy, Target variant) {
    return remedy.rewrites().stream()
        .allMatch(each -> new Rewriter(each.read(), variant, table.own().key()).rewrite() != null);
  }

  /** The sort key attributes of an existing index that an item may lack and still match. */
  public static List<String> unprovenKeys(TableUse table, Remedy remedy) {
    Read read = remedy.rewrites().getFirst().read();
    return remedy.target().key().sortKeys().stream()
        .map(KeyAttribute::name)
        .filter(name -> !table.own().hasKey(name) && !read.source().hasKey(name))
        .filter(name -> read.filter().stream().noneMatch(term -> term.attribute().equals(name)))
        .toList();
  }

  /** A name that no existing or proposed index of the table has. */
  public static String unusedName(TableUse table, List<Target> proposed, String wanted) {
    Set<String> taken = new HashSet<>(table.vectorIndexes());
    proposed.forEach(target -> taken.add(target.index()));
    String valid = wanted.replaceAll("[^A-Za-z0-9_.-]", "_");
    String stem = valid.substring(0, Math.min(valid.length(), NAME_CHARACTERS_MAX));
    String name = stem;
    for (int number = 2; table.resource(name) != null || taken.contains(name); number++) {
      name = stem + "-" + number;
    }
    return name;
  }

  private Stream<KeySchema> keys() {
    List<FilterTerm> equal =
        first.filter().stream()
            .filter(term -> term.kind() == FilterTerm.Kind.EQUAL)
            .sorted(Comparator.comparing(term -> term.values().size() > 1))
            .limit(TERMS_MAX)
            .toList();
    List<FilterTerm> ranges =
        first.filter().stream().filter(FilterTerm::isRange).limit(TERMS_MAX).toList();
    if (first.isScan()) {
      return equal.stream().flatMap(term -> scanKeys(term, equal, ranges));
    }
    KeySchema source = first.source().key();
    return Stream.concat(
        equal.stream().map(term -> new KeySchema(partitionKey(term), source.sortKeys())),
        ranges.stream()
            .map(term -> new KeySchema(source.partitionKeys(), List.of(key(term, KeyType.RANGE)))));
  }

  private static Stream<KeySchema> scanKeys(
      FilterTerm term, List<FilterTerm> equal, List<FilterTerm> ranges) {
    KeyAttribute partitionKey = key(term, KeyType.HASH);
    return Stream.concat(
        Stream.concat(equal.stream().filter(other -> other.values().size() == 1), ranges.stream())
            .map(other -> new KeySchema(partitionKey, key(other, KeyType.RANGE))),
        Stream.of(new KeySchema(partitionKey, null)));
  }

  /** A partition key that has had only one value selects nothing, and is left to the filter. */
  private List<KeyAttribute> partitionKey(FilterTerm term) {
    ResourceUse source = first.source().isLocal() ? table.own() : first.source();
    List<KeyAttribute> attributes = new ArrayList<>();
    if (source.keys().size() != 1 || source.hasOtherKeys()) {
      attributes.addAll(source.key().partitionKeys());
    }
    attributes.add(key(term, KeyType.HASH));
    return attributes;
  }

  private static KeyAttribute key(FilterTerm term, KeyType role) {
    return new KeyAttribute(term.attribute(), role, term.values().getFirst().type());
  }

  /** An attribute has one type in all keys of a table. */
  private boolean isAllowed(KeySchema key) {
    Map<String, AttributeType> types = new HashMap<>();
    table
        .resources()
        .forEach(
            each -> each.key().attributes().forEach(used -> types.put(used.name(), used.type())));
    return key.partitionKeys().size() <= KEY_ATTRIBUTES_MAX
        && key.attributes().stream().map(KeyAttribute::name).distinct().count()
            == key.attributes().size()
        && key.attributes().stream()
            .allMatch(each ->
                ItemSizes.ofName(each.name()) <= KEY_NAME_BYTES_MAX
                    && types.getOrDefault(each.name(), each.type()) == each.type());
  }

  /** Its projection also has what the reads of {@code others} need. */
  private Target index(KeySchema key, List<List<Read>> others) {
    Set<String> needed = new TreeSet<>();
    boolean needsAll = false;
    for (Read read :
        Stream.concat(reads.stream(), others.stream().flatMap(List::stream)).toList()) {
      needed.addAll(read.source().partitionKey());
      needed.addAll(read.source().sortKey());
      Projection projection = read.projection();
      needsAll |= projection != null && projection.isAll();
      needed.addAll(projection == null ? Set.of() : projection.topLevelAttributes());
      read.filter().forEach(term -> needed.addAll(term.condition().topLevelAttributes()));
    }
    needed.removeIf(name -> key.contains(name) || table.own().hasKey(name));
    for (Target other : proposed) {
      if (other.key().equals(key)
          && (needsAll
              ? other.projection().type() == ProjectionType.ALL
              : other.projection().covers(needed, key, table.own().key()))) {
        return other;
      }
    }
    boolean isTooMany = needed.size() > Headroom.of(table).attributes();
    return new Target(
        unusedName(
            table,
            proposed,
            key.attributes().stream()
                .map(KeyAttribute::name)
                .collect(Collectors.joining("-", "by-", ""))),
        key,
        needsAll || isTooMany ? table.own().projected() : Target.projectionOf(needed),
        Target.Kind.NEW);
  }
}
