package dev.partita.vector.lucene;

import dev.partita.vector.lucene.RecallTrial.Beam;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexReader.CacheKey;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.jspecify.annotations.Nullable;

/**
 * The measured recall of a graph's segments, and the beam widths with which they reach the target.
 * Deleted rows still guide a walk and take no place in its beam, so a segment is measured once. One
 * thread calls {@link #step}; any may read.
 */
final class Beams {
  /** A width at which a segment is scanned instead of walked. */
  static final int SCAN = Integer.MAX_VALUE;

  private static final int FEW = 10;
  private static final int MANY = 100;

  private final RecallPolicy policy;
  private final VectorSimilarityFunction function;
  private final Runnable pause;
  private final Map<CacheKey, Measured> segments = new ConcurrentHashMap<>();

  /** The largest segment that was measured last; it stands in for the unmeasured ones. */
  private volatile @Nullable Measured typical;

  private volatile OptionalDouble recall = OptionalDouble.empty();
  private @Nullable Running running;

  /** The beams for a TopK of {@link #FEW} and of {@link #MANY}. */
  private record Measured(int rows, Beam few, Beam many) {}

  private record Running(CacheKey segment, RecallTrial trial, @Nullable Beam few) {}

  Beams(RecallPolicy policy, VectorSimilarityFunction function, Runnable pause) {
    this.policy = policy;
    this.function = function;
    this.pause = pause;
  }

  int extraCandidates() {
    return policy.extraCandidates();
  }

  /** The least width of a walk for {@code topK} results; 0 if the usual candidates suffice. */
  int width(LeafReader segment, int topK) {
    Measured measured = segments.getOrDefault(key(segment), typical);
    if (measured == null || policy.target() == 0) {
      return 0;
    }
    double few = width(measured.few, measured.rows);
    double many = width(measured.many, measured.rows);
    double share = Math.max(0, (topK - FEW) / (double) (MANY - FEW));
    int width = (int) Math.round(few + share * (many - few));
    return width > Math.max(topK, FEW) + policy.extraCandidates() ? width : 0;
  }

  /** A segment that was scanned for its size says little about a larger one. */
  private static int width(Beam beam, int rows) {
    return beam.width() == SCAN ? Math.ceilDiv(rows, GraphSearch.WALK_COST) + 1 : beam.width();
  }

  /** The lower of the recalls at 10 and at 100; empty until a segment has been measured. */
  OptionalDouble recall() {
    return recall;
  }

  /** Runs one query in an unmeasured segment, the largest first. Returns whether there was one. */
  boolean step(DirectoryReader reader) throws IOException {
    List<LeafReader> leaves = reader.leaves().stream().map(LeafReaderContext::reader).toList();
    LeafReader next =
        leaves.stream()
            .filter(leaf -> !segments.containsKey(key(leaf)))
            .max(Comparator.comparingInt(LeafReader::maxDoc))
            .orElse(null);
    Set<CacheKey> present = leaves.stream().map(Beams::key).collect(Collectors.toSet());
    segments.keySet().retainAll(present);
    if (next == null) {
      return false;
    }
    Running now = running;
    if (now == null || !now.segment.equals(key(next))) {
      now = new Running(key(next), trial(FEW), null);
    }
    Beam beam = now.trial.step(next);
    if (beam != null && now.few != null) {
      running = null;
      add(now.segment, new Measured(next.maxDoc(), now.few, beam));
    } else {
      running = beam == null ? now : new Running(now.segment, trial(MANY), beam);
    }
    return true;
  }

  private RecallTrial trial(int topK) {
    return new RecallTrial(topK, policy, function, pause);
  }

  private void add(CacheKey segment, Measured measured) {
    segments.put(segment, measured);
    typical = segments.values().stream().max(Comparator.comparingInt(Measured::rows)).orElseThrow();
    double rows = 0;
    double found = 0;
    for (Measured each : segments.values()) {
      rows += each.rows;
      found += each.rows * Math.min(each.few.recall(), each.many.recall());
    }
    recall = OptionalDouble.of(found / rows);
  }

  private static CacheKey key(LeafReader segment) {
    return segment.getCoreCacheHelper().getKey();
  }
}
