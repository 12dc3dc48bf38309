package dev.partita.vector.lucene;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.WeakHashMap;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.search.ScoreDoc;

/**
 * Detects repeated vectors. They link only to each other and fill the queue of a walk, which then
 * ends early: in a search, and also when a row is inserted, which leaves that row unreachable.
 */
final class Copies {
  private static final int RUN_MIN = 4;
  private static final int SAMPLES = 512;
  private static final int REPEATS_MAX = SAMPLES / 16;

  private static final Map<IndexReader.CacheKey, Boolean> SEGMENTS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private Copies() {}

  /** Whether a quarter of a walk's candidates, ordered by score, are equally near. */
  static boolean crowd(ScoreDoc[] found) {
    int run = Math.max(RUN_MIN, found.length / 4);
    for (int last = run - 1; last < found.length; last++) {
      if (found[last].score == found[last - run + 1].score) {
        return true;
      }
    }
    return false;
  }

  /** Whether a segment has so many that its graph is unreliable. */
  static boolean abound(LeafReader segment) throws IOException {
    IndexReader.CacheKey key = segment.getCoreCacheHelper().getKey();
    Boolean known = SEGMENTS.get(key);
    if (known == null) {
      known = repeats(segment.getByteVectorValues(RowDocuments.CODE)) > REPEATS_MAX;
      SEGMENTS.put(key, known);
    }
    return known;
  }

  private static int repeats(ByteVectorValues codes) throws IOException {
    int stride = Math.ceilDiv(codes.size(), SAMPLES);
    SplittableRandom random = new SplittableRandom(codes.size());
    Set<Integer> hashes = new HashSet<>();
    int repeats = 0;
    for (int first = 0; first + stride <= codes.size(); first += stride) {
      byte[] code = codes.vectorValue(first + random.nextInt(stride));
      repeats += hashes.add(Arrays.hashCode(code)) ? 0 : 1;
    }
    return repeats;
  }
}
