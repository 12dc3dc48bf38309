package dev.partita.conformance.storm;

import java.io.IOException;
import java.util.Arrays;

/** Requests of 16 MB whose last bytes are never sent. */
record EndlessUploads() implements Attack {
  private static final int BODY_BYTES = 16 << 20;
  private static final int UPLOADS = 5;
  private static final int UPLOADS_MAX = 40;
  private static final byte[] UPLOAD = upload();

  private static byte[] upload() {
    byte[] whole = StormTables.request("ListTables", " ".repeat(BODY_BYTES));
    return Arrays.copyOf(whole, whole.length - 16);
  }

  @Override
  public String name() {
    return "uploads that never end";
  }

  @Override
  public void strike(Connections connections) throws IOException, InterruptedException {
    for (int i = 0; i < UPLOADS; i++) {
      connections.send(UPLOAD);
    }
    Thread.sleep(1_000);
    connections.keep(UPLOADS_MAX);
  }
}
