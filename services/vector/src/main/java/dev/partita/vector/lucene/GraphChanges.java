package dev.partita.vector.lucene;

import dev.partita.model.Item;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.TaskExecutor;
import org.jspecify.annotations.Nullable;

/** Changes of rows that are applied to a graph together. Used once, by one thread. */
public final class GraphChanges {
  /** Each thread writes a segment of its own, so only a backlog is worth several. */
  private static final int THREAD_ROWS = 64;

  private final IndexWriter writer;
  private final RowDocuments documents;
  private final GraphBudget budget;
  private final Map<Term, Document> puts = new LinkedHashMap<>();

  GraphChanges(IndexWriter writer, RowDocuments documents, GraphBudget budget) {
    this.writer = writer;
    this.documents = documents;
    this.budget = budget;
  }

  /** How many changes to collect before {@link #apply}, if there are so many. */
  public int capacity() {
    return THREAD_ROWS * budget.threadCount();
  }

  /**
   * Adds a row, or replaces the one with its key.
   *
   * @param published if this view has the same version of the row, nothing is done; null if the row
   *     was changed since the graph was last published
   */
  public void put(byte[] key, Item row, @Nullable GraphView published) throws IOException {
    Term version = documents.version(key, row);
    if (published == null || !published.confirm(version)) {
      puts.put(RowDocuments.key(key), documents.document(key, row, version));
    }
  }

  /** Removes the row with this key, if there is one. */
  public void delete(byte[] key) throws IOException {
    Term term = RowDocuments.key(key);
    puts.remove(term);
    writer.deleteDocuments(term);
  }

  /** Inserts the rows into the graph, which takes most of the time. */
  public void apply() throws IOException {
    Queue<Map.Entry<Term, Document>> waiting = new ConcurrentLinkedQueue<>(puts.entrySet());
    Callable<@Nullable Void> insert =
        () -> {
          for (var next = waiting.poll(); next != null; next = waiting.poll()) {
            writer.updateDocument(next.getKey(), next.getValue());
          }
          return null;
        };
    // The caller is one of the threads.
    new TaskExecutor(budget.threads())
        .invokeAll(Collections.nCopies(Math.ceilDiv(puts.size(), THREAD_ROWS), insert));
  }
}
