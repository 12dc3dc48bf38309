package dev.partita.vector.lucene;

import dev.partita.engine.index.VectorSchema;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.logging.Level;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.lucene104.Lucene104Codec;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.ReaderManager;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.util.IOUtils;

/**
 * The segments of one graph in a directory. One thread changes them; any may {@link #view} them.
 * After a failure the instance must be closed.
 */
public final class GraphFiles implements Closeable {
  private static final double MEGABYTE = 1 << 20;
  private static final int DOCUMENT_OVERHEAD_BYTES = 100;
  private static final int SEGMENTS_PER_TIER = 4;

  /** A quiet graph is merged into one segment if this share of it is elsewhere or deleted. */
  private static final double SCATTERED_SHARE_MAX = 0.1;

  /** Lucene warns that it lacks the incubating vector module, which {@link Code} does not need. */
  private static final java.util.logging.Logger LUCENE_LOG =
      java.util.logging.Logger.getLogger("org.apache.lucene");

  static {
    LUCENE_LOG.setLevel(Level.SEVERE);
  }

  private final RowDocuments documents;
  private final GraphBudget budget;
  private final Beams beams;
  private final SampledRecall sampled;
  private final Directory directory;
  private final IndexWriter writer;
  private final ReaderManager readers;
  private Map<String, String> committedBeams;

  /** Opens or creates a graph. Verifies all checksums, and deletes what was never committed. */
  public GraphFiles(Path path, VectorSchema schema, GraphBudget budget, RecallPolicy recall)
      throws IOException {
    this.documents = new RowDocuments(schema);
    this.beams = new Beams(recall, documents.similarity(), budget.pause());
    this.sampled = new SampledRecall(recall);
    this.budget = budget;
    this.directory = new MMapDirectory(path, NoLockFactory.INSTANCE);
    IndexWriter opened = null;
    try {
      Checksums.verify(directory);
      opened = new IndexWriter(directory, configuration(schema, budget));
      this.writer = opened;
      beams.restore(opened.getLiveCommitData());
      this.committedBeams = beams.commitData();
      this.readers = new ReaderManager(opened);
      updateBeams();
    } catch (IOException | RuntimeException | InternalError failure) {
      IOUtils.closeWhileHandlingException(opened, directory);
      throw failure;
    }
  }

  /** Whether a failure to open a graph shows that its files are damaged or incomplete. */
  public static boolean isDamage(Throwable failure) {
    return failure instanceof CorruptIndexException
        || failure instanceof IndexFormatTooOldException
        || failure instanceof IndexFormatTooNewException
        || failure instanceof NoSuchFileException
        || failure instanceof EOFException;
  }

  private static IndexWriterConfig configuration(VectorSchema schema, GraphBudget budget) {
    KnnVectorsFormat format = new CodeVectorsFormat(budget.pause());
    double rowMegabytes = (Code.bytes(schema.dimensions()) + DOCUMENT_OVERHEAD_BYTES) / MEGABYTE;
    TieredMergePolicy merges =
        new TieredMergePolicy()
            .setSegmentsPerTier(SEGMENTS_PER_TIER)
            .setFloorSegmentMB(1_000 * rowMegabytes)
            .setMaxMergedSegmentMB(budget.segmentRows() * rowMegabytes);
    merges.setNoCFSRatio(0);
    IndexWriterConfig configuration =
        new IndexWriterConfig(/* analyzer= */ null)
            .setCodec(
                new Lucene104Codec() {
                  @Override
                  public KnnVectorsFormat getKnnVectorsFormatForField(String field) {
                    return format;
                  }
                })
            .setMergePolicy(new AffordableMerges(merges, budget.spareBytes()))
            .setMergeScheduler(new BudgetedMerges(budget))
            .setRAMBufferSizeMB(budget.bufferBytes() / MEGABYTE)
            .setMaxFullFlushMergeWaitMillis(0)
            .setUseCompoundFile(false);
    return configuration.setCommitOnClose(false);
  }

  /** Begins to collect changes. */
  public GraphChanges changes() {
    return new GraphChanges(writer, documents, budget);
  }

  /** Makes all changes and finished merges visible to new views. */
  public void publish() throws IOException {
    readers.maybeRefreshBlocking();
    updateBeams();
  }

  private void updateBeams() throws IOException {
    DirectoryReader reader = readers.acquire();
    try {
      beams.update(reader);
    } finally {
      readers.release(reader);
    }
  }

  /** Saves the changes, so that less is repeated after a restart. */
  public void commit() throws IOException {
    Map<String, String> measured = beams.commitData();
    if (!measured.equals(committedBeams)) {
      writer.setLiveCommitData(measured.entrySet(), /* doIncrementVersion= */ false);
      committedBeams = measured;
    }
    if (writer.hasUncommittedChanges()) {
      writer.commit();
    }
  }

  /** The heap that holds changes. */
  public long bufferedBytes() {
    return writer.ramBytesUsed();
  }

  /**
   * Starts to merge all segments into one, which is searched fastest, if that is worth it.
   *
   * @return whether merges are running, not yet published, or waiting for disk space
   */
  public boolean consolidate() throws IOException {
    if (writer.hasPendingMerges() || !writer.getMergingSegments().isEmpty()) {
      return true;
    }
    DirectoryReader reader = readers.acquire();
    try {
      if (!reader.isCurrent()) {
        return true;
      }
      int largest =
          reader.leaves().stream().mapToInt(leaf -> leaf.reader().numDocs()).max().orElse(0);
      if (reader.maxDoc() - largest <= SCATTERED_SHARE_MAX * reader.maxDoc()
          || reader.numDocs() > budget.segmentRows()) {
        return false;
      }
      writer.forceMerge(1, /* doWait= */ false);
      return true;
    } finally {
      readers.release(reader);
    }
  }

  /** The graph as it was last published. Close it soon. */
  public GraphView view() throws IOException {
    return new GraphView(readers.acquire(), documents, beams, sampled);
  }

  /** Measures the recall of the published segments a little further; false if it is known. */
  public boolean measureRecall() throws IOException {
    DirectoryReader reader = readers.acquire();
    try {
      return beams.step(reader);
    } finally {
      readers.release(reader);
    }
  }

  /** Measures the recall of a search since the last call; false if there was none. */
  public boolean sampleRecall() throws IOException {
    try (GraphView view = view()) {
      return sampled.step(view, budget.pause());
    }
  }

  /** Whether enough searches were sampled for {@link #recall} to be theirs. */
  public boolean isSampled() {
    return sampled.recall().isPresent();
  }

  /** The recall of sampled searches, or else of the graph's own rows; empty until it is known. */
  public OptionalDouble recall() {
    return isSampled() ? sampled.recall() : beams.recall();
  }

  /** Discards what is not committed. Open views stay usable. */
  @Override
  public void close() throws IOException {
    IOUtils.close(readers, writer, directory);
  }
}
