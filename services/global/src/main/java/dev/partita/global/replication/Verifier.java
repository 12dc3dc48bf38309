package dev.partita.global.replication;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.feed.TableReplica;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.format.FieldReader;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Compares the replicas of one table, holding one page of digests per region. Blocks. */
final class Verifier {
  private static final long SLICE_MILLIS = 1_000;
  private static final long HORIZON_WAIT_MILLIS = 3_000;
  private static final long HORIZON_POLL_MILLIS = 50;
  private static final int EXAMPLES_MAX = 10;

  private final ReplicationHost host;
  private final Reports reports;
  private final TableDescriptor table;
  private final Roster roster;

  Verifier(ReplicationHost host, Reports reports, TableDescriptor table, Roster roster) {
    this.host = host;
    this.reports = reports;
    this.table = table;
    this.roster = roster;
  }

  /** Compares for about a second, from a key on; empty for the start of the table. */
  Verification slice(byte[] from) throws IOException {
    long horizon = from.length == 0 ? awaitHorizon() : horizon();
    long items = 0;
    long tombstones = 0;
    long lagging = 0;
    long diverged = 0;
    List<Verification.Example> examples = new ArrayList<>();
    long end = host.millis() + SLICE_MILLIS;
    byte[] next = from;
    do {
      Comparison page = Comparison.of(read(next), horizon);
      items += page.items();
      tombstones += page.tombstones();
      lagging += page.lagging();
      diverged += page.diverged().size();
      page.diverged().stream()
          .limit(EXAMPLES_MAX - (long) examples.size())
          .forEach(each -> examples.add(describe(each)));
      next = page.next();
    } while (next != null && host.millis() < end);
    List<String> regions = roster.members().stream().map(Roster.Member::region).sorted().toList();
    return new Verification(regions, items, tombstones, lagging, diverged, examples, next);
  }

  /** Gives the writes made before now a moment to arrive, so an idle table shows no lag. */
  private long awaitHorizon() throws IOException {
    long now = host.feed(table).close(0).now();
    long end = host.millis() + HORIZON_WAIT_MILLIS;
    long horizon = horizon();
    while (horizon < now && host.millis() < end) {
      Blocking.pause(HORIZON_POLL_MILLIS);
      horizon = horizon();
    }
    return horizon;
  }

  private long horizon() throws IOException {
    return Progress.horizon(
        roster, Messages.await(reports.ofMembers(table.tableId(), roster, true)));
  }

  private Map<String, DigestPage> read(byte[] from) throws IOException {
    Map<String, CompletableFuture<FieldReader>> asked = new HashMap<>();
    for (Roster.Member member : roster.others()) {
      byte[] request = Messages.request(roster, member).bytes(DigestPage.FROM, from).toRecord();
      asked.put(
          member.region(), Messages.send(host.links(), member.region(), Messages.DIGESTS, request));
    }
    Map<String, DigestPage> pages = new HashMap<>();
    pages.put(host.links().region(), DigestPage.read(new TableReplica(host.feed(table)), from));
    for (var response : asked.entrySet()) {
      pages.put(response.getKey(), DigestPage.decode(Messages.await(response.getValue())));
    }
    return pages;
  }

  private Verification.Example describe(Comparison.Divergence divergence) {
    Map<String, String> byRegion = new TreeMap<>();
    roster.members().forEach(member -> byRegion.put(member.region(), "absent"));
    divergence.byRegion().forEach((region, digest) -> byRegion.put(region, describe(digest)));
    byte[] key = VersionedWrite.storageKey(table.tableId(), divergence.key());
    return new Verification.Example(ItemKeys.decode(table.keySchema(), key), byRegion);
  }

  private static String describe(DigestPage.Digest digest) {
    Instant time = Instant.ofEpochMilli(HybridLogicalClock.wallMillis(digest.version().time()));
    return digest.isDeleted()
        ? "deleted " + time
        : "written " + time + ", checksum " + HexFormat.of().toHexDigits(digest.checksum());
  }
}
