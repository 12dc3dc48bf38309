package dev.partita.conformance.storm;

import java.io.IOException;

/** More connections without requests than the server may have open files. */
record IdleConnections() implements Attack {
  private static final int AT_ONCE = 100;
  private static final int CONNECTIONS_MAX = 3 * Storm.OPEN_FILES_MAX / 2;

  @Override
  public String name() {
    return "idle connections";
  }

  @Override
  public void strike(Connections connections) throws IOException, InterruptedException {
    for (int i = 0; i < AT_ONCE; i++) {
      connections.open();
    }
    connections.keep(CONNECTIONS_MAX);
    Thread.sleep(20);
  }
}
