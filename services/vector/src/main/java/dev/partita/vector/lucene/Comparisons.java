package dev.partita.vector.lucene;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import org.apache.lucene.codecs.lucene95.HasIndexSlice;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.MemorySegmentAccessInput;
import org.apache.lucene.store.RandomAccessInput;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;
import org.jspecify.annotations.Nullable;

/** Compares one code with those of a segment. Not thread-safe. */
class Comparisons extends UpdateableRandomVectorScorer.AbstractUpdateableRandomVectorScorer {
  private static final int CACHE_LINE_BYTES = 64;

  /** The processor follows longer codes by itself. */
  private static final int TOUCHED_BYTES_MAX = 1_024;

  private final ByteVectorValues codes;
  private final int bytes;
  private final Code current;

  /** The file with the codes; null while they are on the heap. */
  private final @Nullable RandomAccessInput file;

  /** The same file; null unless it is mapped in one piece. */
  private final @Nullable MemorySegment mapped;

  /** Keeps the compiler from removing the reads of {@link #touch}. */
  @SuppressWarnings("UnusedVariable")
  private int touched;

  Comparisons(ByteVectorValues codes, VectorSimilarityFunction function) throws IOException {
    super(codes);
    this.codes = codes;
    this.bytes = codes.dimension();
    this.current =
        new Code(codes.dimension(), function == VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT);
    IndexInput slice = codes instanceof HasIndexSlice stored ? stored.getSlice() : null;
    this.file = slice instanceof RandomAccessInput random ? random : null;
    this.mapped =
        slice instanceof MemorySegmentAccessInput input
            ? input.segmentSliceOrNull(0, input.length())
            : null;
  }

  /** Sets the code with which the others are compared. */
  final void load(byte[] code) {
    current.load(code);
  }

  @Override
  public void setScoringOrdinal(int node) throws IOException {
    load(codes.vectorValue(node));
  }

  @Override
  public final float score(int node) throws IOException {
    return mapped == null
        ? current.similarity(codes.vectorValue(node))
        : current.similarity(mapped, (long) node * bytes);
  }

  @Override
  public float bulkScore(int[] nodes, float[] scores, int count) throws IOException {
    touch(nodes, count);
    float best = Float.NEGATIVE_INFINITY;
    for (int i = 0; i < count; i++) {
      scores[i] = score(nodes[i]);
      best = Math.max(best, scores[i]);
    }
    return best;
  }

  /**
   * Reads a byte of each cache line of the codes. A walk mostly waits for memory, and these reads
   * wait at the same time instead of one after another.
   */
  private void touch(int[] nodes, int count) throws IOException {
    int sum = 0;
    for (int offset = 0; offset < Math.min(bytes, TOUCHED_BYTES_MAX); offset += CACHE_LINE_BYTES) {
      for (int i = 0; i < count; i++) {
        sum += read(nodes[i], offset);
      }
    }
    touched += sum;
  }

  private byte read(int node, int offset) throws IOException {
    long position = (long) node * bytes + offset;
    if (mapped != null) {
      return mapped.get(ValueLayout.JAVA_BYTE, position);
    }
    return file == null ? codes.vectorValue(node)[offset] : file.readByte(position);
  }
}
