package dev.partita.backup.archive;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The bytes of consecutive archive files, fetched in chunks ahead of their reader. It needs no
 * closing: each request has a thread that ends with it.
 */
final class ReadAhead {
  /** Exceeds a file of ordinary rows. A larger one takes a second request. */
  private static final int FILE_BYTES = RunWriter.FILE_BYTES / 8 * 9;

  private static final int CHUNK_BYTES_MIN = 128 << 10;

  /** Each garbage collection copies the chunks, and the kernel reads local files ahead anyway. */
  private static final long LOCAL_BYTES_MAX = 1 << 20;

  /** Far above the timeouts of the stores. */
  private static final long WAIT_MINUTES = 15;

  private record Request(String key, long offset, FutureTask<byte[]> content) {}

  private final ArchiveFiles archive;
  private final List<String> keys;
  private final int chunkBytes;
  private final long requestsMax;

  /** In the order of reading. */
  private final Deque<Request> requests = new ArrayDeque<>();

  private int requestedFiles;
  private String key = "";
  private ByteBuffer chunk = ByteBuffer.allocate(0);
  private boolean chunkEndsFile = true;

  /** Holds at most {@code memoryBytes}, or two of the smallest chunks if that is more. */
  ReadAhead(ArchiveFiles archive, List<String> keys, long memoryBytes) {
    this.archive = archive;
    this.keys = keys;
    long bytes = archive.store().isLocal() ? Math.min(memoryBytes, LOCAL_BYTES_MAX) : memoryBytes;
    // Equal chunks: a short last one would be consumed before the next file arrives.
    chunkBytes = FILE_BYTES / (int) Math.ceilDiv(FILE_BYTES, Math.max(CHUNK_BYTES_MIN, bytes / 2));
    requestsMax = Math.max(1, bytes / chunkBytes - 1);
    if (!keys.isEmpty()) {
      // The reader runs this one itself, so a small run needs no thread.
      requests.add(request(keys.get(requestedFiles++), 0));
    }
  }

  /** Moves to the start of the next file; false if there is none. */
  boolean nextFile() throws IOException {
    while (!chunkEndsFile) {
      nextChunk();
    }
    chunk = ByteBuffer.allocate(0);
    if (requests.isEmpty()) {
      return false;
    }
    nextChunk();
    return true;
  }

  /** The key of the current file. */
  String key() {
    return key;
  }

  /** The next bytes of the current file; fewer if it ends. */
  byte[] read(int length) throws IOException {
    byte[] bytes = new byte[length];
    int done = 0;
    while (true) {
      int count = Math.min(length - done, chunk.remaining());
      chunk.get(bytes, done, count);
      done += count;
      if (done == length) {
        return bytes;
      }
      if (chunkEndsFile) {
        return Arrays.copyOf(bytes, done);
      }
      nextChunk();
    }
  }

  private void nextChunk() throws IOException {
    Request request = requests.removeFirst();
    if (key.isEmpty()) {
      request.content.run();
    }
    key = request.key;
    chunk = ByteBuffer.wrap(await(request));
    chunkEndsFile = chunk.remaining() < chunkBytes;
    if (!chunkEndsFile) {
      requests.addFirst(start(request(key, request.offset + chunkBytes)));
    }
    while (requests.size() < requestsMax && requestedFiles < keys.size()) {
      requests.addLast(start(request(keys.get(requestedFiles++), 0)));
    }
  }

  private Request request(String file, long offset) {
    return new Request(
        file, offset, new FutureTask<>(() -> archive.read(file, offset, chunkBytes)));
  }

  /** Not a virtual thread: reading a folder would block a carrier that Raft also uses. */
  private static Request start(Request request) {
    Thread.ofPlatform().daemon().name("archive-read").start(request.content);
    return request;
  }

  private static byte[] await(Request request) throws IOException {
    try {
      return request.content.get(WAIT_MINUTES, TimeUnit.MINUTES);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (TimeoutException late) {
      throw new IOException("timed out reading archive file " + request.key, late);
    } catch (ExecutionException failed) {
      // The type decides whether the job retries.
      switch (failed.getCause()) {
        case IOException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw new IOException(failed);
      }
    }
  }
}
