package dev.partita.triggers;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The operators of Lambda's developer guide, on a record of DynamoDB. */
class RecordFilterTest {
  private static final String RECORD_START =
      "{'eventName':'MODIFY','userIdentity':{'type':'Service'},'dynamodb':{'SizeBytes':26,"
          + "'ApproximateCreationDateTime':1767225600,'NewImage':{'s':{'S':'us-east'},'e':{'S':''},"
          + "'n':{'N':'42'},'b':{'BOOL':true},'z':{'NULL':true},'ss':{'SS':['a','b']},"
          + "'l':{'L':[{'M':{'x':{'S':'1'},'y':{'S':'2'}}},{'M':{'x':{'S':'3'}}}]}";

  private static boolean matches(String more, String... patterns) {
    String json = (RECORD_START + more + "}}}").replace('\'', '"');
    return RecordFilter.of(Stream.of(patterns).map(text -> text.replace('\'', '"')).toList())
        .test(Records.record(1, Records.TIME, json));
  }

  private static String image(String members) {
    return "{'dynamodb':{'NewImage':{" + members + "}}}";
  }

  @Test
  void theseMatch() {
    for (String pattern :
        List.of(
            "{'eventName':['INSERT','MODIFY'],'userIdentity':{'type':['Service']}}",
            "{'$or':[{'eventName':['REMOVE']},{'dynamodb':{'SizeBytes':[26]}}]}",
            "{'dynamodb':{'ApproximateCreationDateTime':[{'numeric':['>',0]}]}}",
            "{'dynamodb':{'SizeBytes':[{'numeric':['>',10,'<=',26]}]}}",
            image("'s':{'S':[{'prefix':'us-'}]},'e':{'S':['']}"),
            image("'s':{'S':[{'suffix':'east'}]}"),
            image("'s':{'S':[{'equals-ignore-case':'US-East'}]}"),
            image("'s':{'S':[{'anything-but':['eu']}]}"),
            image("'s':{'S':[{'exists':true}]},'none':{'S':[{'exists':false}]}"),
            // Only leaves exist.
            image("'s':[{'exists':false}]"),
            image("'n':{'N':['42']},'b':{'BOOL':[true]},'z':{'NULL':[true]},'ss':{'SS':['b']}"),
            image("'l':{'L':{'M':{'x':{'S':['3']}}}}"))) {
      assertTrue(matches("", pattern), pattern);
    }
  }

  @Test
  void theseDoNotMatch() {
    for (String pattern :
        List.of(
            "{'eventName':['MODIFY'],'userIdentity':{'type':['User']}}",
            image("'s':['us-east']"),
            image("'s':[{'exists':true}]"),
            image("'s':{'S':['US-EAST']}"),
            image("'none':{'S':[{'anything-but':['eu']}]}"),
            // Numbers of items are strings.
            image("'n':{'N':[42]}"),
            image("'n':{'N':['42.0']}"),
            image("'n':{'N':[{'numeric':['>',0]}]}"),
            image("'b':{'BOOL':['true']}"))) {
      assertFalse(matches("", pattern), pattern);
    }
  }

  @Test
  void oneOfSeveralPatternsSuffices() {
    assertTrue(matches("", "{'eventName':['INSERT']}", "{'eventName':['MODIFY']}"));
    assertTrue(matches(""));
  }

  @Test
  void theLargestItemsAreFiltered() {
    String list =
        ",'big':{'L':[" + "{'M':{'a':{'S':'x'}}},".repeat(50_000) + "{'M':{'b':{'S':'y'}}}]}";
    assertTrue(matches(list, image("'big':{'L':{'M':{'b':{'S':['y']}}}}")));
    assertFalse(matches(list, image("'big':{'L':{'M':{'a':{'S':['x']},'b':{'S':['z']}}}}")));
    assertTrue(matches(",'" + "n".repeat(65_000) + "':{'S':'x'}", image("'n':{'N':['42']}")));
  }

  @Test
  void invalidPatternsAreRefused() {
    String alternatives =
        IntStream.range(0, 40)
            .mapToObj(index -> "'a" + index + "':{'$or':[{'x':[1]},{'y':[1]}]}")
            .collect(Collectors.joining(",", "{", "}"));
    for (String pattern :
        List.of(
            "",
            "text",
            "[]",
            "{'a':'b'}",
            "{'a':[]}",
            "{'a':[1]} {}",
            "{'a':[{'near':1}]}",
            "{'a':['" + "x".repeat(4096) + "']}",
            alternatives)) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> matches("", pattern), pattern)
              .getMessage();
      assertTrue(message.contains("filter pattern"), message);
    }
    String[] eleven = Collections.nCopies(11, "{'a':[1]}").toArray(String[]::new);
    assertThrows(IllegalArgumentException.class, () -> matches("", eleven));
  }
}
