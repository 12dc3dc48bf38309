package dev.partita.triggers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** No request is sent. */
class ConsumerIdentityTest {
  private static ConsumerIdentity ofUrl(String path, Map<String, String> headers) {
    URI url = URI.create("http://user:secret@127.0.0.1:9000" + path);
    try (HttpTarget target = new HttpTarget(url, headers, false, Duration.ofSeconds(1))) {
      return ConsumerIdentity.of(target, TriggerSettings.Batching.DEFAULT);
    }
  }

  @Test
  void aUrlAndItsHeadersCountButNotItsAuthorization() {
    ConsumerIdentity first = ofUrl("/a?token=secret", Map.of());
    assertEquals("URL at http://127.0.0.1:9000", first.label());
    assertEquals(first, ofUrl("/a?token=secret", Map.of("authorization", "Bearer new")));
    assertNotEquals(first, ofUrl("/b?token=secret", Map.of()));
    assertNotEquals(first, ofUrl("/a?token=secret", Map.of("X-Route", "b")));
  }

  @Test
  void theIdIsStoredAndMustNeverChange() {
    CommandTarget cat = new CommandTarget(List.of("cat"), false, System.out, System.err);
    assertEquals("969846ed", ConsumerIdentity.of(cat, TriggerSettings.Batching.DEFAULT).id());
  }
}
