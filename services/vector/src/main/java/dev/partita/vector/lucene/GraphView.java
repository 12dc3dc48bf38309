package dev.partita.vector.lucene;

import dev.partita.vector.row.RowFilter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/** A graph at one moment. Used by one thread. */
public final class GraphView implements Closeable {
  private final DirectoryReader reader;
  private final RowDocuments documents;
  private final Beams beams;
  private final SampledRecall sampled;

  /** The documents that {@link #confirm} has found; null unless a comparison has begun. */
  private @Nullable FixedBitSet confirmed;

  GraphView(DirectoryReader reader, RowDocuments documents, Beams beams, SampledRecall sampled) {
    this.beams = beams;
    this.sampled = sampled;
    this.reader = reader;
    this.documents = documents;
  }

  /**
   * Prepares a search.
   *
   * @param scope the key prefix of the HASH value, if the index has one
   */
  public GraphSearch search(float[] vector, byte @Nullable [] scope, RowFilter filter, int topK)
      throws IOException {
    var sample = new SampledRecall.Sample(vector, documents.query(scope, filter), topK);
    sampled.offer(sample);
    return search(sample, sampled.widening(), () -> {});
  }

  /** The same with beams that are {@code widening} times wider; infinity scans all segments. */
  GraphSearch search(SampledRecall.Sample sample, double widening, Runnable pause)
      throws IOException {
    int usual = sample.topK() + extraCandidates();
    return new GraphSearch(
        reader,
        documents,
        sample.vector(),
        sample.filter(),
        segment -> {
          int width = beams.width(segment, sample.topK());
          return widening == 1 ? width : (int) (Math.max(width, usual) * widening);
        },
        pause);
  }

  /** How many candidates beyond TopK a search asks for at first. */
  public int extraCandidates() {
    return beams.extraCandidates();
  }

  /** From now on, remembers the rows that {@link GraphChanges#put} finds unchanged. */
  public void beginComparison() {
    confirmed = new FixedBitSet(reader.maxDoc());
  }

  boolean confirm(Term version) throws IOException {
    for (LeafReaderContext leaf : reader.leaves()) {
      PostingsEnum found = leaf.reader().postings(version, PostingsEnum.NONE);
      while (found != null && found.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
        if (isLive(leaf, found.docID())) {
          if (confirmed != null) {
            confirmed.set(leaf.docBase + found.docID());
          }
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isLive(LeafReaderContext leaf, int document) {
    Bits live = leaf.reader().getLiveDocs();
    return live == null || live.get(document);
  }

  /** The keys of further rows that the comparison did not find unchanged; empty after the last. */
  public List<byte[]> takeUnconfirmed(int keysMax) throws IOException {
    FixedBitSet done = Objects.requireNonNull(confirmed);
    List<byte[]> keys = new ArrayList<>();
    for (LeafReaderContext leaf : reader.leaves()) {
      int documentCount = leaf.reader().maxDoc();
      for (int document = 0; document < documentCount && keys.size() < keysMax; document++) {
        if (!done.getAndSet(leaf.docBase + document) && isLive(leaf, document)) {
          keys.add(Candidate.key(leaf.reader(), document));
        }
      }
    }
    return keys;
  }

  @Override
  public void close() throws IOException {
    reader.decRef();
  }
}
