package dev.partita.vector.search;

import dev.partita.base.Bytes;
import dev.partita.engine.group.ItemReader;
import dev.partita.vector.lucene.Candidate;
import dev.partita.vector.lucene.GraphSearch;
import dev.partita.vector.lucene.GraphView;
import java.io.IOException;
import java.util.Set;

/**
 * Scores the candidates of a graph by their stored rows, the most promising first, until the rest
 * cannot matter. The error of the graph's estimates is measured on the way. If it is large, or if
 * candidates turn out to be outdated, the graph is asked for more.
 */
final class Rescoring {
  /** An unseen estimate is assumed to be off by at most this multiple of the worst one seen. */
  private static final int ERROR_FACTOR = 2;

  private static final int ERROR_SAMPLES_MIN = 4;
  private static final int SEGMENT_MARGIN = 6;
  private static final int WIDENING = 4;
  private static final int WIDENINGS_MAX = 3;

  private final VectorQuery query;
  private final ItemReader rows;
  private final BestRows best;
  private final Set<Bytes> scored;
  private double errorMax;
  private int errorSamples;

  /** How many candidates in a row were exactly as good as the worst result. */
  private int ties;

  /** {@code scored} has the keys that {@code best} was already offered, and gets more. */
  Rescoring(VectorQuery query, ItemReader rows, BestRows best, Set<Bytes> scored) {
    this.query = query;
    this.rows = rows;
    this.best = best;
    this.scored = scored;
  }

  /**
   * Offers candidates to the best rows.
   *
   * @return false if the estimates are too coarse to tell the best rows from the others
   */
  boolean run(GraphView view) throws IOException {
    GraphSearch search = view.search(query.vector(), query.scope(), query.filter(), query.topK());
    int count = query.topK() + view.extraCandidates();
    int ofSegment = query.topK() + SEGMENT_MARGIN;
    for (int round = 0; round <= WIDENINGS_MAX; round++) {
      GraphSearch.Found found = search.nearest(count, ofSegment);
      for (Candidate candidate : found.candidates()) {
        if (cannotMatter(candidate.similarity())) {
          break;
        }
        score(candidate);
      }
      if (found.frontier() == Double.NEGATIVE_INFINITY
          || cannotMatter(found.frontier())
          || ties >= ofSegment) {
        return true;
      }
      count *= WIDENING;
      ofSegment *= WIDENING;
    }
    return false;
  }

  private boolean cannotMatter(double estimate) {
    return errorSamples >= ERROR_SAMPLES_MIN
        && estimate + ERROR_FACTOR * errorMax <= best.threshold();
  }

  private void score(Candidate candidate) throws IOException {
    byte[] key = candidate.key();
    if (!isAsked(key) || !scored.add(Bytes.wrap(key))) {
      return;
    }
    double similarity = best.offer(key, rows.read(key));
    if (!Double.isNaN(similarity)) {
      errorMax = Math.max(errorMax, Math.abs(similarity - candidate.similarity()));
      errorSamples++;
      ties = similarity == best.threshold() ? ties + 1 : 0;
    }
  }

  /** The graph also has the rows of partitions that are moving in or out. */
  private boolean isAsked(byte[] key) {
    for (VectorQuery.Part part : query.parts()) {
      if (part.range().contains(key)) {
        return true;
      }
    }
    return false;
  }
}
