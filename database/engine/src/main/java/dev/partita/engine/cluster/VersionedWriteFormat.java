package dev.partita.engine.cluster;

import dev.partita.engine.change.Version;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.model.Item;

/** The bytes of a {@link VersionedWrite} within a message; see docs/internals/formats.md. */
final class VersionedWriteFormat {
  private VersionedWriteFormat() {}

  static void write(MessageWriter out, VersionedWrite write) {
    Item item = write.item();
    out.bytes(write.key())
        .number(write.version().time())
        .number(write.version().member())
        .flag(item != null);
    if (item != null) {
      out.item(item);
    }
  }

  static VersionedWrite read(MessageReader in) {
    return new VersionedWrite(
        in.bytes(), new Version(in.number(), in.count()), in.flag() ? in.item() : null);
  }
}
