package dev.partita.vector.lucene;

import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;

/**
 * Verifies the files of a graph before Lucene parses them. Lucene allocates arrays by the counts in
 * a file before it checks the file's checksum, so damage could exhaust the heap.
 */
final class Checksums {
  private Checksums() {}

  /** Deletes incomplete files, and fails if the last commit needs one of them. */
  static void verify(Directory directory) throws IOException {
    List<String> deleted = new ArrayList<>();
    for (String name : directory.listAll()) {
      boolean isCommit = name.startsWith(IndexFileNames.SEGMENTS);
      if (isCommit || IndexFileNames.CODEC_FILE_PATTERN.matcher(name).matches()) {
        try (IndexInput input = directory.openInput(name, IOContext.DEFAULT)) {
          CodecUtil.checksumEntireFile(input);
        } catch (CorruptIndexException | EOFException damage) {
          if (isCommit) {
            throw damage;
          }
          deleted.add(name);
        }
      }
    }
    for (String name : deleted) {
      directory.deleteFile(name);
    }
    if (!deleted.isEmpty() && DirectoryReader.indexExists(directory)) {
      deleted.retainAll(SegmentInfos.readLatestCommit(directory).files(true));
      if (!deleted.isEmpty()) {
        throw new CorruptIndexException("checksum failed", deleted.toString());
      }
    }
  }
}
