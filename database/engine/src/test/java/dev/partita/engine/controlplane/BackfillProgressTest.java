package dev.partita.engine.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.partita.base.RandomSource;
import dev.partita.engine.fairness.BackfillPace;
import dev.partita.engine.metadata.CatalogWriter;
import org.junit.jupiter.api.Test;

class BackfillProgressTest {
  @Test
  void aBackfillThatStartsDuringAnElectionLearnsItsTotalLater() {
    try (TestNode node = new TestNode(1)) {
      node.create("abc");
      for (int item = 0; item < 50; item++) {
        node.put("abc", "k" + item, "x", item);
      }
      int index = node.addIndex("abc", "i", "x").number();
      Backfill backfill =
          new Backfill(
              node.table("abc"),
              index,
              new CatalogWriter(node.catalog),
              new PartitionInstaller(node.groups, node.scheduler),
              node.scheduler,
              new BackfillParts(
                      node.catalog,
                      node.groups,
                      null,
                      node.scheduler,
                      RandomSource.SYSTEM,
                      BackfillPace.UNLIMITED,
                      (message, cause) -> fail(message, cause))
                  .channel,
              new Backfill.Listener() {
                @Override
                public void advanced(Backfill unused) {}

                @Override
                public void finished(Backfill unused) {}
              });
      var log = node.dataLogs.getFirst();
      log.follow("elsewhere");
      backfill.start();
      node.runSideFlows();
      assertEquals(new BackfillProgress("abc", "i", 0, 0), backfill.progress());

      log.lead();
      log.hold();
      node.runSideFlows();
      assertEquals(new BackfillProgress("abc", "i", 0, 50), backfill.progress());
    }
  }
}
