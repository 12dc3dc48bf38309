package dev.partita.engine.feed;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.engine.group.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One direction of replication, over a network that reorders and repeats packets. */
final class SimulatedLink {
  final MemoryRegion source;
  final MemoryRegion target;
  boolean isCut;

  /** The target has merged all writes of the source up to this time. */
  long delivered;

  private final String name;
  private int generation;
  private @Nullable OutgoingWrites reader;
  private final List<Packet> inFlight = new ArrayList<>();

  /** Everything that was ever sent; any of it may arrive again. */
  final List<List<VersionedWrite>> history = new ArrayList<>();

  /** Some writes, and what the sender learns once they and all earlier ones are merged. */
  private static final class Packet {
    List<VersionedWrite> unmerged = List.of();
    OutgoingWrites.@Nullable Position position;
    long closed;
  }

  SimulatedLink(String name, MemoryRegion source, MemoryRegion target) {
    this.name = name;
    this.source = source;
    this.target = target;
  }

  String subscription() {
    return name + "-" + generation;
  }

  boolean isIdle() {
    return inFlight.isEmpty();
  }

  /** The sender loses its memory and continues from the confirmed position. */
  void restart() {
    reader = null;
  }

  /** Gives up the backlog. The caller installs the new subscription, then calls {@link #scan}. */
  void breakFeed() {
    generation++;
    reader = null;
    inFlight.clear();
  }

  void scan() throws IOException {
    add(source.scan());
  }

  private Packet add(List<VersionedWrite> writes) {
    Packet packet = new Packet();
    packet.unmerged = writes;
    inFlight.add(packet);
    if (!writes.isEmpty()) {
      history.add(writes);
    }
    return packet;
  }

  /** Sends one round of changes. */
  void send() throws IOException {
    Outcome.TimeClosed time = source.feed().close(0);
    long aheadMillis = HybridLogicalClock.wallMillis(time.now()) - source.node.clock.wallMillis();
    assertTrue(aheadMillis <= 500, "another region has dragged the clock along");
    if (reader == null) {
      reader = source.replica().changes(subscription());
    } else {
      reader.refresh();
    }
    for (OutgoingWrites.Page page = reader.next(); page != null; page = reader.next()) {
      add(page.writes()).position = page.position();
    }
    add(List.of()).closed = time.closed();
  }

  /** Lets some packets arrive, in any order. */
  void deliver(Random random, Function<List<VersionedWrite>, List<VersionedWrite>> merge)
      throws IOException {
    List<Packet> arriving = new ArrayList<>(inFlight);
    Collections.shuffle(arriving, random);
    for (Packet packet : arriving) {
      if (!packet.unmerged.isEmpty() && random.nextInt(4) > 0) {
        packet.unmerged = merge.apply(packet.unmerged);
      }
    }
    while (!inFlight.isEmpty() && inFlight.getFirst().unmerged.isEmpty()) {
      Packet acknowledged = inFlight.removeFirst();
      delivered = Math.max(delivered, acknowledged.closed);
      if (acknowledged.position != null && reader != null) {
        reader.confirm(acknowledged.position);
      }
    }
  }
}
