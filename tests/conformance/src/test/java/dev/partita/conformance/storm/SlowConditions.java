package dev.partita.conformance.storm;

import java.io.IOException;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Requests that search lists of 400 KB for 200 values that do not exist.
 *
 * @param operation UpdateItem with a condition, or Scan with a filter
 * @param leaves whether the client disconnects without waiting for a response
 */
record SlowConditions(String operation, boolean leaves) implements Attack {
  private static final int VALUES = 200;
  private static final int CONNECTIONS = 6;
  private static final int REQUESTS = 10;
  private static final String CONDITION =
      IntStream.range(0, VALUES)
          .mapToObj(i -> "contains(#l,:" + i + ")")
          .collect(Collectors.joining(" OR "));
  private static final String PLACEHOLDERS =
      IntStream.range(0, VALUES)
          .mapToObj(i -> "':%d':{'N':'%d'}".formatted(i, 100 + i))
          .collect(
              Collectors.joining(
                  ",",
                  "'ExpressionAttributeNames':{'#l':'list'},'ExpressionAttributeValues':{",
                  "}"));

  /** Keeps a group's writer busy. */
  static final byte[] UPDATE =
      StormTables.request(
          "UpdateItem",
          """
          {'TableName':'%s','Key':{'id':{'S':'0'}},'UpdateExpression':'SET x = :0',
           'ConditionExpression':'%s',%s}\
          """
              .formatted(StormTables.LISTS, CONDITION, PLACEHOLDERS));

  private static final byte[] SCAN =
      StormTables.request(
          "Scan",
          "{'TableName':'%s','FilterExpression':'%s',%s}"
              .formatted(StormTables.LISTS, CONDITION, PLACEHOLDERS));

  @Override
  public String name() {
    return operation + " with a slow condition" + (leaves ? ", abandoned" : "");
  }

  @Override
  public void strike(Connections connections) throws IOException, InterruptedException {
    byte[] request = operation.equals("Scan") ? SCAN : UPDATE;
    if (leaves) {
      for (int i = 0; i < CONNECTIONS; i++) {
        connections.sendAndLeave(StormTables.pipelined(request, REQUESTS));
      }
      Thread.sleep(100);
    } else {
      connections.sendAndReceive(Collections.nCopies(CONNECTIONS * REQUESTS, request));
    }
  }
}
