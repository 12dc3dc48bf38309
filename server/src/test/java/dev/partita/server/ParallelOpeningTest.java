package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class ParallelOpeningTest {
  @Test
  void groupsOpenTogetherAndFinishInOrder() {
    Phaser together = new Phaser(3);
    List<String> opened =
        ParallelOpening.open(
            List.of(3, 1, 2),
            id -> {
              together.arriveAndAwaitAdvance();
              return 10 * id;
            },
            (id, store) -> id + ":" + store);
    assertEquals(List.of("3:30", "1:10", "2:20"), opened);
  }

  @Test
  void aFailureIsThrownUnchangedAfterTheOthersHaveOpened() {
    Phaser together = new Phaser(2);
    RuntimeException damage = new IllegalStateException("damaged");
    AtomicBoolean isOpen = new AtomicBoolean();
    RuntimeException thrown =
        assertThrows(
            RuntimeException.class,
            () ->
                ParallelOpening.open(
                    List.of(1, 2),
                    id -> {
                      together.arriveAndAwaitAdvance();
                      if (id == 1) {
                        throw damage;
                      }
                      LockSupport.parkNanos(100_000_000);
                      isOpen.set(true);
                      return id;
                    },
                    (id, _) -> id));
    assertSame(damage, thrown);
    assertTrue(isOpen.get());
  }
}
