package dev.partita.vector.lucene;

import java.io.IOException;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.Nullable;

/**
 * The recall of a graph's real searches, which may be unlike its rows. A sampled search is repeated
 * as a scan and with ever wider beams, and then dropped: only the mean recall of each width is
 * kept. One thread measures; any may offer searches and read the results.
 */
final class SampledRecall {
  /** With fewer samples, one unusual search would decide. */
  private static final int SAMPLES_MIN = 16;

  /** Older samples fade, so that the widths follow a change of the searches or the rows. */
  private static final int WINDOW = 128;

  private static final double WIDENING = 1.5;
  private static final int LEVELS = 12;

  private final RecallPolicy policy;
  private final AtomicBoolean isWanted = new AtomicBoolean();
  private final AtomicReference<@Nullable Sample> waiting = new AtomicReference<>();

  /** The mean recall of beams that are {@link #WIDENING} to the power of the index times wider. */
  private final double[] recalls;

  private int samples;
  private volatile double widening = 1;
  private volatile OptionalDouble recall = OptionalDouble.empty();

  /** A search. The vector must not be changed. */
  record Sample(float[] vector, @Nullable Query filter, int topK) {}

  SampledRecall(RecallPolicy policy) {
    this.policy = policy;
    this.recalls = new double[policy.target() == 0 ? 1 : LEVELS];
  }

  /** The factor by which beams must be wider than the graph's own rows need. */
  double widening() {
    return widening;
  }

  /** The recall at the current {@link #widening}; empty until there are enough samples. */
  OptionalDouble recall() {
    return recall;
  }

  /** Keeps the search if {@link #step} has asked for one. */
  void offer(Sample sample) {
    if (isWanted.get() && isWanted.compareAndSet(true, false)) {
      waiting.set(sample);
    }
  }

  /** Measures the waiting sample. Without one, asks for the next search and returns false. */
  boolean step(GraphView view, Runnable pause) throws IOException {
    Sample sample = waiting.getAndSet(null);
    if (sample == null) {
      isWanted.set(true);
      return false;
    }
    List<Candidate> nearest = nearest(view, sample, Double.POSITIVE_INFINITY, pause);
    if (nearest.isEmpty()) {
      return true;
    }
    samples = Math.min(samples + 1, WINDOW);
    double found = 0;
    for (int level = 0; level < recalls.length; level++) {
      // A beam is assumed to find all that a narrower one has found.
      if (found < 1) {
        found = share(nearest(view, sample, Math.pow(WIDENING, level), pause), nearest);
      }
      recalls[level] += (found - recalls[level]) / samples;
    }
    if (samples >= SAMPLES_MIN) {
      chooseLevel();
    }
    return true;
  }

  private List<Candidate> nearest(GraphView view, Sample sample, double factor, Runnable pause)
      throws IOException {
    pause.run();
    GraphSearch search = view.search(sample, factor, pause);
    List<Candidate> found =
        search.nearest(sample.topK + policy.extraCandidates(), sample.topK).candidates();
    return found.subList(0, Math.min(found.size(), sample.topK));
  }

  /** Counts by similarity, so that any of several equally near rows is a hit. */
  private static double share(List<Candidate> found, List<Candidate> nearest) {
    float threshold = nearest.getLast().similarity();
    return (double) found.stream().filter(each -> each.similarity() >= threshold).count()
        / nearest.size();
  }

  private void chooseLevel() {
    int level = 0;
    while (level < recalls.length - 1 && recalls[level] < policy.target()) {
      level++;
    }
    widening = Math.pow(WIDENING, level);
    recall = OptionalDouble.of(recalls[level]);
  }
}
