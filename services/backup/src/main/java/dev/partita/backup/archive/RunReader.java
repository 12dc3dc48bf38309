package dev.partita.backup.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads archive files one after another, holding one block in memory. */
final class RunReader implements Rows {
  private final ArchiveFiles archive;
  private final Iterator<String> keys;
  private String key = "";
  private long offset;
  private ByteBuffer block = ByteBuffer.allocate(0);

  /** Of the block at {@link #offset}; null between files. */
  private @Nullable ByteBuffer header;

  RunReader(ArchiveFiles archive, List<String> keys) {
    this.archive = archive;
    this.keys = keys.iterator();
  }

  @Override
  public @Nullable Row next() throws IOException {
    while (!block.hasRemaining()) {
      if (header == null) {
        if (!keys.hasNext()) {
          return null;
        }
        key = keys.next();
        offset = 0;
        header = ByteBuffer.wrap(archive.read(key, 0, Blocks.HEADER_BYTES));
      }
      readBlock(header);
    }
    Row row = Row.read(block);
    if (!block.hasRemaining()) {
      // A merge holds one reader for each run, and a large item fills a block by itself.
      block = ByteBuffer.allocate(0);
    }
    return row;
  }

  /** One request fetches a block's data and the next header. */
  private void readBlock(ByteBuffer present) throws IOException {
    int stored = Blocks.storedBytes(key, present);
    byte[] data =
        stored == 0
            ? new byte[0]
            : archive.read(key, offset + Blocks.HEADER_BYTES, stored + Blocks.HEADER_BYTES);
    block = Blocks.open(key, offset, present, data);
    offset += Blocks.HEADER_BYTES + stored;
    header = stored == 0 ? null : ByteBuffer.wrap(Arrays.copyOfRange(data, stored, data.length));
  }
}
