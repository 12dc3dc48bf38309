package dev.partita.conformance.storm;

import dev.partita.conformance.RawClient;
import dev.partita.conformance.RawClient.Answer;
import dev.partita.conformance.WireConnection;
import java.nio.charset.StandardCharsets;
import java.util.Collections;

/** The tables of the attacks, and texts that their requests share. */
final class StormTables {
  /** Has items of 400 KB, each a list of {@value #LIST_ELEMENTS} numbers. */
  static final String LISTS = "lists";

  /** Has a global index and a stream, both with all attributes. */
  static final String INDEXED = "indexed";

  static final int LISTS_COUNT = 8;
  private static final int LIST_ELEMENTS = 136_000;

  private static final String KEY =
      """
      'BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]\
      """;

  private StormTables() {}

  static void create(RawClient client) {
    succeeded(
        client.post(
            "CreateTable",
            """
            {'TableName':'%s',%s,
             'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}]}\
            """
                .formatted(LISTS, KEY)));
    succeeded(
        client.post(
            "CreateTable",
            """
            {'TableName':'%s',%s,
             'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'},
                                     {'AttributeName':'group','AttributeType':'S'}],
             'GlobalSecondaryIndexes':[{'IndexName':'groups','Projection':{'ProjectionType':'ALL'},
               'KeySchema':[{'AttributeName':'group','KeyType':'HASH'}]}],
             'StreamSpecification':{'StreamEnabled':true,
                                    'StreamViewType':'NEW_AND_OLD_IMAGES'}}\
            """
                .formatted(INDEXED, KEY)));
    String list = repeat("{'N':'7'}", LIST_ELEMENTS);
    for (int i = 0; i < LISTS_COUNT; i++) {
      succeeded(
          client.post(
              "PutItem",
              "{'TableName':'%s','Item':{'id':{'S':'%d'},'list':{'L':[%s]}}}"
                  .formatted(LISTS, i, list)));
    }
  }

  private static void succeeded(Answer answer) {
    if (answer.status() != 200) {
      throw new IllegalStateException(answer.error());
    }
  }

  /** The element {@code count} times, separated by commas. */
  static String repeat(String element, int count) {
    return String.join(",", Collections.nCopies(count, element));
  }

  /** A complete request. Apostrophes in the body mean quotation marks. */
  static byte[] request(String operation, String body) {
    return WireConnection.request(operation, body.replace('\'', '"'))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The request {@code count} times, for one connection. */
  static byte[] pipelined(byte[] request, int count) {
    byte[] all = new byte[request.length * count];
    for (int i = 0; i < count; i++) {
      System.arraycopy(request, 0, all, i * request.length, request.length);
    }
    return all;
  }
}
