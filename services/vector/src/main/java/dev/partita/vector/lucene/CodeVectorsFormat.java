package dev.partita.vector.lucene;

import dev.partita.engine.index.VectorSchema;
import java.io.IOException;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.hnsw.FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsReader;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsWriter;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;

/** Lucene's HNSW format over {@link Code}s. Lucene finds it by name, as a service. */
public final class CodeVectorsFormat extends KnnVectorsFormat {
  /** Neighbours of a node; twice as many on the lowest level. */
  private static final int CONNECTIONS = 16;

  /** Candidates from which the neighbours of a new node are chosen. */
  private static final int BEAM_WIDTH = 64;

  private final FlatVectorsFormat flat;

  /** For reading. */
  public CodeVectorsFormat() {
    this(() -> {});
  }

  CodeVectorsFormat(Runnable pause) {
    // Stored in the files. A new layout of codes needs a new name; older graphs are then rebuilt.
    super("PartitaCodes1");
    flat = new Lucene99FlatVectorsFormat(new CodeScorer(pause));
  }

  @Override
  public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
    return new Lucene99HnswVectorsWriter(
        state,
        CONNECTIONS,
        BEAM_WIDTH,
        flat,
        flat.fieldsWriter(state),
        /* numMergeWorkers= */ 1,
        null);
  }

  @Override
  public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
    return new Lucene99HnswVectorsReader(state, flat.fieldsReader(state));
  }

  @Override
  public int getMaxDimensions(String field) {
    return Code.bytes(VectorSchema.DIMENSIONS_MAX);
  }
}
