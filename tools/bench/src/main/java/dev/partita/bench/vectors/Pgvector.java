package dev.partita.bench.vectors;

import dev.partita.bench.harness.ChildProcesses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A PostgreSQL server with the images in pgvector's HNSW index, with its default parameters. */
final class Pgvector implements AutoCloseable {
  private final Images images;
  private final int port;
  private final ChildProcesses.Child server;

  /** Starts the server from the programs in {@code bin}. PostgreSQL refuses to run as root. */
  Pgvector(Path bin, ChildProcesses processes, Images images)
      throws IOException, InterruptedException {
    this.images = images;
    Path home = processes.directory().resolve("postgres");
    ChildProcesses.Child init =
        processes.launch(
            home,
            List.of(bin.resolve("initdb").toString(), "-Upostgres", "-Atrust", home.toString()));
    if (init.process().waitFor() != 0) {
      throw new IOException("initdb failed:\n" + Files.readString(init.log()));
    }
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    server =
        processes.launch(
            home,
            List.of(
                bin.resolve("postgres").toString(),
                "-D" + home,
                "-p" + port,
                "--listen_addresses=localhost",
                "--unix_socket_directories=",
                "--shared_buffers=2GB",
                "--maintenance_work_mem=2GB",
                "--max_wal_size=4GB"));
    try (PostgresSession session =
        processes.await(List.of(server), () -> new PostgresSession(port))) {
      session.execute("CREATE EXTENSION vector");
      session.execute("CREATE TABLE images (id int PRIMARY KEY, v vector(784) STORAGE PLAIN)");
    }
  }

  /** Loads all images, then builds the index: the fastest order. */
  void load() throws IOException {
    try (PostgresSession session = new PostgresSession(port)) {
      session.copy("images", IntStream.range(0, images.itemCount()).mapToObj(this::row));
      session.execute("CREATE INDEX ON images USING hnsw (v vector_l2_ops)");
    }
  }

  /** Does what the server would otherwise do in the background, during measurements. */
  void settle() throws IOException {
    try (PostgresSession session = new PostgresSession(port)) {
      session.execute("VACUUM ANALYZE images");
      session.execute("CHECKPOINT");
    }
  }

  private byte[] row(int item) {
    byte[] vector = vector(images.item(item));
    return ByteBuffer.allocate(Short.BYTES + 3 * Integer.BYTES + vector.length)
        .putShort((short) 2)
        .putInt(Integer.BYTES)
        .putInt(item)
        .putInt(vector.length)
        .put(vector)
        .array();
  }

  private byte[] vector(byte[] image) {
    ByteBuffer vector = ByteBuffer.allocate(2 * Short.BYTES + image.length * Float.BYTES);
    vector.putShort((short) image.length).putShort((short) 0);
    for (byte pixel : image) {
      vector.putFloat(images.component(pixel));
    }
    return vector.array();
  }

  /** Unfiltered searches with {@code hnsw.ef_search} candidates. */
  Searches searches(int candidates) {
    List<byte[]> calls =
        IntStream.range(0, images.queryCount())
            .mapToObj(query -> PostgresSession.call(vector(images.query(query))))
            .toList();
    return () -> {
      PostgresSession session = new PostgresSession(port);
      session.execute("SET enable_seqscan = off; SET hnsw.ef_search = " + candidates);
      session.prepare(
          "SELECT id, v <-> $1 AS score FROM images ORDER BY score LIMIT " + Images.TOP_K);
      return new Searches.Session() {
        @Override
        public List<Integer> search(int query) throws IOException {
          return session.exchange(calls.get(query));
        }

        @Override
        public void close() throws IOException {
          session.close();
        }
      };
    };
  }

  /** A killed server would leave its shared memory behind. */
  @Override
  public void close() {
    server.process().destroy();
    server.process().onExit().completeOnTimeout(server.process(), 1, TimeUnit.MINUTES).join();
  }
}
