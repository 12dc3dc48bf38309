package dev.partita.inspect.capture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.inspect.traffic.RequestPage;
import dev.partita.inspect.traffic.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentRequestsTest {
  private static SeenRequest request(int number, int characters) {
    String text = "€".repeat(characters);
    return new SeenRequest(
        number,
        new Shape("Query", text, "", text),
        text,
        "pk = 1",
        new byte[2 * characters],
        number,
        "API",
        true,
        1,
        2,
        3,
        4,
        1_024,
        5,
        "Error",
        text);
  }

  @Test
  void pagesReturnEachKeptRequestOnceAndCountTheOthers() {
    RecentRequests recent = new RecentRequests(new InspectorPool(16 << 20).new Share(), 7);
    Random random = new Random(1);
    List<RequestPage.Request> sent = new ArrayList<>();
    int seen = 0;
    long position = 0;
    long dropped = 0;
    for (int round = 0; round < 200; round++) {
      for (int count = random.nextInt(150); count > 0; count--) {
        SeenRequest request = request(sent.size(), random.nextInt(1_010));
        sent.add(request.describe());
        recent.add(request);
      }
      RecentRequests.Page page = recent.from(position, 1 + random.nextInt(150));
      seen += (int) page.dropped();
      dropped += page.dropped();
      for (SeenRequest request : page.requests()) {
        assertEquals(sent.get(seen++), request.describe());
      }
      assertEquals(seen < sent.size(), page.hasMore());
      position = page.next();
    }
    assertTrue(dropped > 0);
    assertEquals(sent.getLast(), recent.newest(3).requests().get(2).describe());
  }
}
