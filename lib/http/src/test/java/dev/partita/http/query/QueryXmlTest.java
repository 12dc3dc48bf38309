package dev.partita.http.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.http.HttpResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QueryXmlTest {
  private static String body(HttpResponse response) {
    return new String(response.body(), response.offset(), response.length(), UTF_8);
  }

  @Test
  void aResultHasStructuresListsAndMaps() {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("List", List.of(Map.of("Sum", 4.0), "<\"&\u0001>"));
    members.put("Absent", null);
    members.put("Map", (QueryXml.Entries) () -> Map.of("p99", 1));
    assertEquals(
        "<GetResponse xmlns=\"urn:x\"><GetResult><List><member><Sum>4.0</Sum></member>"
            + "<member>&lt;&quot;&amp;?&gt;</member></List>"
            + "<Map><entry><key>p99</key><value>1</value></entry></Map></GetResult>"
            + "<ResponseMetadata><RequestId>id</RequestId></ResponseMetadata></GetResponse>",
        body(new QueryXml("urn:x").result("Get", members, "id")));
  }

  @Test
  void aServerErrorBlamesTheReceiver() {
    HttpResponse response = new QueryXml("").error(503, "Busy", "a<b", "id");
    assertEquals(503, response.status());
    assertEquals(
        "<ErrorResponse><Error><Type>Receiver</Type><Code>Busy</Code><Message>a&lt;b</Message>"
            + "</Error><RequestId>id</RequestId></ErrorResponse>",
        body(response));
  }
}
