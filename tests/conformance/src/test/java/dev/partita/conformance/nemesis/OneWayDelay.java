package dev.partita.conformance.nemesis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Forwards TCP connections, and delays the bytes of one direction without reordering them. */
final class OneWayDelay implements AutoCloseable {
  private static final int CHUNK_BYTES = 16 << 10;
  private static final int CHUNKS_MAX = 2_048;

  /** No bytes mark the end of the stream. */
  private record Chunk(byte[] bytes, long dueNanos) {}

  private final LongSupplier delayNanos;
  private final List<ServerSocket> listeners = new ArrayList<>();

  /** An interrupt closes the socket on which a virtual thread waits. */
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** Calls {@code delayNanos} whenever bytes arrive in the delayed direction. */
  OneWayDelay(LongSupplier delayNanos) {
    this.delayNanos = delayNanos;
  }

  /** Listens at {@code from}, and delays either the requests to {@code to} or its responses. */
  void forward(InetSocketAddress from, InetSocketAddress to, boolean delaysRequests)
      throws IOException {
    ServerSocket listener = new ServerSocket();
    listeners.add(listener);
    listener.bind(from);
    start(() -> {
      while (true) {
        Socket client = listener.accept();
        if (!start(() -> serve(client, to, delaysRequests))) {
          client.close();
        }
      }
    });
  }

  private void serve(Socket client, InetSocketAddress to, boolean delaysRequests)
      throws IOException, InterruptedException {
    try (client;
        Socket server = new Socket(to.getAddress(), to.getPort())) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      Socket sender = delaysRequests ? client : server;
      Socket receiver = delaysRequests ? server : client;
      BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>(CHUNKS_MAX);
      start(() -> collect(sender, chunks));
      start(() -> {
        try (sender) {
          receiver.getInputStream().transferTo(sender.getOutputStream());
        }
      });
      for (Chunk chunk = chunks.take(); chunk.bytes.length > 0; chunk = chunks.take()) {
        TimeUnit.NANOSECONDS.sleep(chunk.dueNanos - System.nanoTime());
        receiver.getOutputStream().write(chunk.bytes);
      }
    }
  }

  private void collect(Socket sender, BlockingQueue<Chunk> chunks) throws InterruptedException {
    byte[] buffer = new byte[CHUNK_BYTES];
    try {
      InputStream in = sender.getInputStream();
      for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
        chunks.put(
            new Chunk(Arrays.copyOf(buffer, length), System.nanoTime() + delayNanos.getAsLong()));
      }
    } catch (IOException reset) {
      // The receiver sees the end of the stream.
    }
    chunks.put(new Chunk(new byte[0], 0));
  }

  /** Returns false once this is closed. */
  private boolean start(Repeater.Step work) {
    try {
      threads.execute(() -> {
        try {
          work.run();
        } catch (IOException | InterruptedException closed) {
          // The nodes see the connection end, and open another.
        }
      });
      return true;
    } catch (RejectedExecutionException closed) {
      return false;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
    try {
      for (ServerSocket listener : listeners) {
        listener.close();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
