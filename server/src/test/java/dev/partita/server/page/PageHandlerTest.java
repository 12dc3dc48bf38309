package dev.partita.server.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PageHandlerTest {
  @Test
  void namesTheProgramWithoutRevealingItsPath() {
    assertEquals("./partita", PageHandler.program("/home/me/src/partita/partita"));
    assertEquals("bin/partita", PageHandler.program("/opt/partita/bin/partita"));
    assertEquals("bin/partita", PageHandler.program(null));
  }
}
