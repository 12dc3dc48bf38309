package dev.partita.conformance.storm;

import java.io.IOException;

/** Updates of 1.2 MB that take many times that memory after parsing, while the writer is busy. */
record ManyMaps() implements Attack {
  private static final int MAPS = 130_000;
  private static final int CONNECTIONS = 60;
  private static final int SLOW_UPDATES = 40;
  private static final byte[] UPDATE =
      StormTables.request(
          "UpdateItem",
          """
          {'TableName':'%s','Key':{'id':{'S':'maps'}},'UpdateExpression':'SET v = :v',
           'ExpressionAttributeValues':{':v':{'L':[%s]}}}\
          """
              .formatted(StormTables.LISTS, StormTables.repeat("{'M':{}}", MAPS)));

  @Override
  public String name() {
    return "updates with 130,000 empty maps";
  }

  @Override
  public void strike(Connections connections) throws IOException, InterruptedException {
    connections.sendAndLeave(StormTables.pipelined(SlowConditions.UPDATE, SLOW_UPDATES));
    for (int i = 0; i < CONNECTIONS; i++) {
      connections.send(UPDATE);
    }
    Thread.sleep(1_000);
    connections.keep(CONNECTIONS);
  }
}
