package dev.partita.migrate.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.migrate.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MailboxTest {
  @Test
  void aVerificationDoesNotPassForARehearsal(@TempDir Path root) throws Exception {
    Mailbox mailbox = new Mailbox(new StateDirectory(root));
    Job rehearsal = Job.rehearse(true, 10);
    Report report = mailbox.outbox(rehearsal);
    mailbox.outbox(rehearsal).end(0, "");
    assertEquals(0, mailbox.call(rehearsal, report, Clock.SYSTEM));

    // A process of an earlier release skips the member that marks a rehearsal.
    mailbox.outbox(new Job(rehearsal.id(), false, false, true, 10, false, false)).end(0, "");
    IOException refused =
        assertThrows(IOException.class, () -> mailbox.call(rehearsal, report, Clock.SYSTEM));
    assertTrue(refused.getMessage().contains("cannot rehearse"), refused::getMessage);
  }
}
