package dev.partita.conformance.storm;

import java.io.IOException;

/** Requests large items repeatedly and reads no response. */
record SlowReaders() implements Attack {
  private static final int CONNECTIONS = 10;
  private static final int CONNECTIONS_MAX = 60;
  private static final int REQUESTS = 50;
  private static final byte[] GET =
      StormTables.request(
          "GetItem", "{'TableName':'%s','Key':{'id':{'S':'1'}}}".formatted(StormTables.LISTS));

  @Override
  public String name() {
    return "large answers that nobody reads";
  }

  @Override
  public void strike(Connections connections) throws IOException, InterruptedException {
    for (int i = 0; i < CONNECTIONS; i++) {
      connections.send(StormTables.pipelined(GET, REQUESTS));
    }
    Thread.sleep(500);
    connections.keep(CONNECTIONS_MAX);
  }
}
