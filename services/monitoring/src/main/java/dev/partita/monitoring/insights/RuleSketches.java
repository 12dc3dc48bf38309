package dev.partita.monitoring.insights;

import dev.partita.base.Bytes;
import dev.partita.engine.capacity.KeyAccesses;
import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.metadata.InsightRule;
import dev.partita.monitoring.metric.MetricBudget;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the keys of a table or global index for its rules. */
final class RuleSketches implements KeyAccesses {
  /** A partition takes three times as many read units as write units. */
  private static final int WRITE_WEIGHT = 3;

  private final List<InsightRule> rules;
  private final Map<InsightRule.Kind, KeySketch> sketches = new EnumMap<>(InsightRule.Kind.class);

  RuleSketches(List<InsightRule> rules, MetricBudget.Share memory) {
    this.rules = rules;
    rules.forEach(rule -> sketches.put(rule.kind(), new KeySketch(memory)));
  }

  List<InsightRule> rules() {
    return rules;
  }

  @Override
  public void used(byte[] key, Access access, double units) {
    count(key, /* isThrottled= */ false, access == Access.WRITE ? WRITE_WEIGHT * units : units);
  }

  @Override
  public void throttled(byte[] key) {
    count(key, /* isThrottled= */ true, 1);
  }

  private void count(byte[] key, boolean isThrottled, double value) {
    // A page of a scan may begin between two items.
    if (key.length < ItemKeyFormat.partitionKeyLengthOffset() + Short.BYTES
        || key.length < ItemKeyFormat.sortKeyOffset(key)) {
      return;
    }
    sketches.forEach((kind, sketch) -> {
      if (kind.isOfThrottles() == isThrottled) {
        sketch.add(Bytes.wrap(kind.isOfItems() ? key : ItemKeyFormat.collectionPrefix(key)), value);
      }
    });
  }

  void close() {
    sketches.values().forEach(KeySketch::close);
  }

  KeySketch.Counted counted(InsightRule rule, boolean drains) {
    KeySketch sketch = sketches.get(rule.kind());
    return sketch == null
        ? new KeySketch.Counted(Map.of(), 0, new byte[0], /* isLimited= */ false)
        : sketch.counted(drains);
  }
}
