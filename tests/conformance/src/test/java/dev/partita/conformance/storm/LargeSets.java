package dev.partita.conformance.storm;

import java.io.IOException;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts of 13 MB with 1.3 million numbers in a set. */
record LargeSets() implements Attack {
  private static final int NUMBERS = 1_300_000;
  private static final int CONNECTIONS = 3;
  private static final byte[] PUT =
      StormTables.request(
          "PutItem",
          "{'TableName':'%s','Item':{'id':{'S':'set'},'v':{'NS':[%s]}}}"
              .formatted(
                  StormTables.LISTS,
                  IntStream.range(0, NUMBERS)
                      .mapToObj(i -> "'" + i + "'")
                      .collect(Collectors.joining(","))));

  @Override
  public String name() {
    return "sets of 1.3 million numbers";
  }

  @Override
  public void strike(Connections connections) throws IOException {
    connections.sendAndReceive(Collections.nCopies(CONNECTIONS, PUT));
  }
}
