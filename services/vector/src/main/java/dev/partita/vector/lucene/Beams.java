package dev.partita.vector.lucene;

import dev.partita.vector.lucene.RecallTrial.Beam;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.jspecify.annotations.Nullable;

/**
 * The measured recall of a graph's segments, and the beam widths with which they reach the target.
 * Deleted rows still guide a walk and take no place in its beam, so a segment is measured once. One
 * thread changes it; any may read.
 */
final class Beams {
  /** A width at which a segment is scanned instead of walked. */
  static final int SCAN = Integer.MAX_VALUE;

  private static final int FEW = 10;
  private static final int MANY = 100;

  /** The widest guess for an unmeasured segment. Scanning a large one could overload the node. */
  private static final int GUESSED_WIDTH_MAX = 1_000;

  private final RecallPolicy policy;
  private final VectorSimilarityFunction function;
  private final Runnable pause;
  private final Map<String, Measured> segments = new ConcurrentHashMap<>();

  /** The largest segment that was measured last; it stands in for the unmeasured ones. */
  private volatile @Nullable Measured typical;

  private volatile OptionalDouble recall = OptionalDouble.empty();
  private @Nullable Running running;

  /** The beams for a TopK of {@link #FEW} and of {@link #MANY}. */
  private record Measured(int rows, Beam few, Beam many) {
    static Measured parse(String text) {
      List<Double> numbers = Stream.of(text.split(" ")).map(Double::valueOf).toList();
      return new Measured(
          numbers.get(0).intValue(),
          new Beam(numbers.get(1).intValue(), numbers.get(2)),
          new Beam(numbers.get(3).intValue(), numbers.get(4)));
    }

    String text() {
      return "%s %s %s %s %s"
          .formatted(rows, few.width(), few.recall(), many.width(), many.recall());
    }
  }

  private record Running(String segment, RecallTrial trial, @Nullable Beam few) {}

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
    if (policy.target() == 0) {
      return 0;
    }
    Measured measured = segments.getOrDefault(key(segment), typical);
    if (measured == null) {
      return GUESSED_WIDTH_MAX;
    }
    double few = width(measured.few, measured.rows);
    double many = width(measured.many, measured.rows);
    double share = Math.max(0, (topK - FEW) / (double) (MANY - FEW));
    int width = (int) Math.round(few + share * (many - few));
    // The necessary width is assumed to grow at most in proportion to the rows.
    long scaled = (long) width * segment.maxDoc() / measured.rows;
    width = Math.max(width, (int) Math.min(scaled, GUESSED_WIDTH_MAX));
    return width > Math.max(topK, FEW) + policy.extraCandidates() ? width : 0;
  }

  /** A segment that was scanned for its size says little about a larger one. */
  private static int width(Beam beam, int rows) {
    return beam.width() == SCAN ? Math.ceilDiv(rows, GraphSearch.WALK_COST) + 1 : beam.width();
  }

  /** The lower of the recalls at 10 and at 100; empty while most rows are unmeasured. */
  OptionalDouble recall() {
    return recall;
  }

  /** Runs one query in an unmeasured segment, the largest first. Returns whether there was one. */
  boolean step(DirectoryReader reader) throws IOException {
    LeafReader next =
        leaves(reader)
            .filter(leaf -> !segments.containsKey(key(leaf)))
            .max(Comparator.comparingInt(LeafReader::maxDoc))
            .orElse(null);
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
      update(reader);
    } else {
      running = beam == null ? now : new Running(now.segment, trial(MANY), beam);
    }
    return true;
  }

  private RecallTrial trial(int topK) {
    return new RecallTrial(topK, policy, function, pause);
  }

  private void add(String segment, Measured measured) {
    segments.put(segment, measured);
    typical = segments.values().stream().max(Comparator.comparingInt(Measured::rows)).orElseThrow();
  }

  /** The measurements as user data of a Lucene commit. */
  Map<String, String> commitData() {
    Map<String, String> data = new HashMap<>();
    segments.forEach((segment, measured) -> data.put(commitPrefix() + segment, measured.text()));
    return data;
  }

  /** Adopts the committed measurements that were made with the same policy. */
  void restore(Iterable<Map.Entry<String, String>> commitData) {
    String prefix = commitPrefix();
    for (Map.Entry<String, String> entry : commitData) {
      if (entry.getKey().startsWith(prefix)) {
        add(entry.getKey().substring(prefix.length()), Measured.parse(entry.getValue()));
      }
    }
  }

  private String commitPrefix() {
    return "beams " + policy.extraCandidates() + " " + policy.target() + " ";
  }

  /** Must follow every change of the published segments. */
  void update(DirectoryReader reader) {
    segments.keySet().retainAll(leaves(reader).map(Beams::key).toList());
    double rows = 0;
    double found = 0;
    for (Measured each : segments.values()) {
      rows += each.rows;
      found += each.rows * Math.min(each.few.recall(), each.many.recall());
    }
    recall = 2 * rows > reader.maxDoc() ? OptionalDouble.of(found / rows) : OptionalDouble.empty();
  }

  private static Stream<LeafReader> leaves(DirectoryReader reader) {
    return reader.leaves().stream().map(LeafReaderContext::reader);
  }

  private static String key(LeafReader segment) {
    return ((SegmentReader) segment).getSegmentName();
  }
}
