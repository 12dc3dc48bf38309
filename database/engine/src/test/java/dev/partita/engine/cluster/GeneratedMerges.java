package dev.partita.engine.cluster;

import dev.partita.engine.change.Version;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.engine.group.GroupCommand.MergeItems;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.VersionsPart;
import dev.partita.model.Item;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Random commands and reads of replicated tables. */
record GeneratedMerges(Random random, Supplier<byte[]> keys, Supplier<Item> items) {
  Version version() {
    return new Version(random.nextLong(Long.MAX_VALUE), random.nextInt(Version.MEMBER_MAX + 1));
  }

  private Stream<VersionedWrite> writes() {
    return Stream.generate(this::write).limit(random.nextInt(4));
  }

  private VersionedWrite write() {
    return new VersionedWrite(keys.get(), version(), random.nextBoolean() ? items.get() : null);
  }

  MergeItems command() {
    return new MergeItems(
        random.nextInt(1_000),
        writes()
            .map(write -> new MergeItems.Write(new PartitionId(random.nextInt(1_000)), write))
            .toList(),
        random.nextBoolean(),
        random.nextBoolean() ? "subscription" : null,
        random.nextInt(1_000),
        _ -> {});
  }

  VersionsPart versions() {
    return new VersionsPart(writes().toList(), random.nextBoolean());
  }
}
