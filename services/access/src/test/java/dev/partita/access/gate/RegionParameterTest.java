package dev.partita.access.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.http.HttpRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionParameterTest {
  private static HttpRequest request(String method, String target, Map<String, String> headers) {
    return HttpRequest.of(method, target, headers, new byte[0], "127.0.0.1", "id");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET  | /_partita/status                                   |
          GET  | /_partita/status?subregion=a&region&table=region=a |
          POST | /_partita/checksum?table=t&region=eu-west-1        | eu-west-1
          GET  | /_partita/status?regi%6Fn=eu%2Dwest-1              | eu-west-1
          GET  | /_partita/status?region=a&region=%61               | a
          GET  | /_partita/status?region=a&region=b                 | a,b
          GET  | /_partita/status?regi%6fn=b&region=a               | a,b
          GET  | /_partita/status?region=%zz                        | %zz
          GET  | /?region=eu-west-1                                 | eu-west-1
          POST | /?region=eu-west-1                                 |
          POST | /service/s/operation/ListMetrics?region=eu-west-1  |
          """)
  void orderAndEncodingDoNotMatter(String method, String target, String region) {
    assertEquals(region, RegionParameter.of(request(method, target, Map.of())));
  }

  @Test
  void aRequestWithATargetIsForAnAwsApi() {
    Map<String, String> headers = Map.of("X-Amz-Target", "DynamoDB_20120810.ListTables");
    assertNull(RegionParameter.of(request("GET", "/?region=eu-west-1", headers)));
  }
}
