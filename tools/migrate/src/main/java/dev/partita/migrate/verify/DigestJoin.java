package dev.partita.migrate.verify;

import dev.partita.base.Bytes;
import dev.partita.migrate.item.Digests;
import dev.partita.migrate.state.StateDirectory;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the keys whose items differ between two scans, in bounded memory: rows are partitioned into
 * files by their key's digest, and a file that is too large is partitioned again.
 */
final class DigestJoin implements Closeable {
  private static final int BUCKETS = 64;

  private final Path directory;
  private final int depth;
  private final long bucketBytesMax;
  private final Map<Integer, DataOutputStream> buckets = new TreeMap<>();

  /** An item of one side; {@code key} is JSON. */
  record Row(boolean isSource, Bytes keyDigest, Bytes itemDigest, Bytes key) {}

  /** Receives rows. */
  @FunctionalInterface
  interface RowSink {
    void accept(Row row) throws IOException, InterruptedException;
  }

  DigestJoin(Path directory, long bucketBytesMax) throws IOException {
    this(directory, 0, bucketBytesMax);
  }

  private DigestJoin(Path directory, int depth, long bucketBytesMax) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.depth = depth;
    this.bucketBytesMax = bucketBytesMax;
  }

  synchronized void add(Row row) throws IOException {
    int bucket = Math.floorMod(row.keyDigest.array()[depth], BUCKETS);
    try {
      DataOutputStream out = buckets.get(bucket);
      if (out == null) {
        out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file(bucket))));
        buckets.put(bucket, out);
      }
      out.writeBoolean(row.isSource);
      out.write(row.keyDigest.array());
      out.write(row.itemDigest.array());
      out.writeInt(row.key.size());
      out.write(row.key.array());
    } catch (IOException failed) {
      throw StateDirectory.writeFailure(directory, failed);
    }
  }

  /** Ends the input, and passes on one row of each key that is on one side only or differs. */
  void differences(RowSink sink) throws IOException, InterruptedException {
    close();
    for (int bucket : buckets.keySet()) {
      if (Files.size(file(bucket)) > bucketBytesMax && depth + 1 < Digests.BYTES) {
        try (DigestJoin parts =
            new DigestJoin(directory.resolve(bucket + ".parts"), depth + 1, bucketBytesMax)) {
          consume(bucket, parts::add);
          parts.differences(sink);
        }
      } else {
        Map<Bytes, Row> unmatched = new LinkedHashMap<>();
        consume(
            bucket,
            row -> {
              Row other = unmatched.put(row.keyDigest, row);
              if (other != null
                  && other.isSource != row.isSource
                  && other.itemDigest.equals(row.itemDigest)) {
                unmatched.remove(row.keyDigest);
              }
            });
        for (Row row : unmatched.values()) {
          sink.accept(row);
        }
      }
    }
  }

  private void consume(int bucket, RowSink sink) throws IOException, InterruptedException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file(bucket))))) {
      for (int side = in.read(); side >= 0; side = in.read()) {
        Bytes keyDigest = Bytes.wrap(in.readNBytes(Digests.BYTES));
        Bytes itemDigest = Bytes.wrap(in.readNBytes(Digests.BYTES));
        sink.accept(
            new Row(side != 0, keyDigest, itemDigest, Bytes.wrap(in.readNBytes(in.readInt()))));
      }
    }
    Files.delete(file(bucket));
  }

  private Path file(int bucket) {
    return directory.resolve(bucket + ".rows");
  }

  @Override
  public synchronized void close() throws IOException {
    IOException failure = null;
    for (DataOutputStream out : buckets.values()) {
      try {
        out.close();
      } catch (IOException failed) {
        failure = StateDirectory.writeFailure(directory, failed);
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
