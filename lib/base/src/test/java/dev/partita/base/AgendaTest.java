package dev.partita.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgendaTest {
  private final Agenda<String> agenda = new Agenda<>();

  private List<String> takeAll(long now) {
    List<String> taken = new ArrayList<>();
    for (String task = agenda.takeDue(now); task != null; task = agenda.takeDue(now)) {
      taken.add(task);
    }
    return taken;
  }

  @Test
  void tasksComeWhenTheyAreDueTheEarliestFirst() {
    agenda.put("late", 30);
    agenda.put("early", 10);
    agenda.put("middle", 20);
    agenda.put("middle too", 20);
    assertNull(agenda.takeDue(9));
    assertEquals(10, agenda.nextDueAt());
    assertEquals(List.of("early", "middle", "middle too"), takeAll(20));
    assertEquals(30, agenda.nextDueAt());
    assertEquals(List.of("late"), takeAll(1_000));
    assertEquals(Agenda.NEVER, agenda.nextDueAt());
    assertEquals(List.of(), takeAll(Agenda.NEVER));
  }

  @Test
  void aTaskIsDueOnceAtTheTimeThatWasPutLast() {
    agenda.put("a", 10);
    agenda.put("a", 30);
    agenda.put("b", 20);
    assertEquals(List.of("b"), takeAll(29));
    assertEquals(List.of("a"), takeAll(30));
    agenda.put("a", 10);
    agenda.put("a", Agenda.NEVER);
    assertEquals(List.of(), takeAll(Agenda.NEVER));
  }

  @Test
  void aTaskCanBeBroughtForwardButNotPutOff() {
    agenda.putNoLater("a", 20);
    agenda.putNoLater("a", 10);
    agenda.putNoLater("a", 30);
    assertEquals(List.of("a"), takeAll(10));
    assertEquals(List.of(), takeAll(30));
  }

  @Test
  void nothingIsDueAfterClearing() {
    agenda.put("a", 1);
    agenda.clear();
    assertEquals(List.of(), takeAll(Agenda.NEVER));
    agenda.put("a", 1);
    assertEquals(List.of("a"), takeAll(1));
  }
}
