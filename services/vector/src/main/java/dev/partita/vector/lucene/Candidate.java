package dev.partita.vector.lucene;

import java.io.IOException;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.util.BytesRef;

/**
 * A row that a graph proposes, with an estimate of its similarity. Valid while its view is open.
 */
public final class Candidate {
  private final LeafReader segment;
  private final int document;
  private final float similarity;

  Candidate(LeafReader segment, int document, float similarity) {
    this.segment = segment;
    this.document = document;
    this.similarity = similarity;
  }

  /** Greater is better. */
  public float similarity() {
    return similarity;
  }

  /** The storage key of the row. */
  public byte[] key() throws IOException {
    return key(segment, document);
  }

  static byte[] key(LeafReader segment, int document) throws IOException {
    BinaryDocValues keys = DocValues.getBinary(segment, RowDocuments.KEY);
    if (!keys.advanceExact(document)) {
      throw new IOException("a document of the graph has no key");
    }
    return BytesRef.deepCopyOf(keys.binaryValue()).bytes;
  }
}
