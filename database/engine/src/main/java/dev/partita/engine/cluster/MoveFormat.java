package dev.partita.engine.cluster;

import dev.partita.engine.group.CopiedRecord;
import dev.partita.engine.group.Handover;
import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.RecordKind;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.storage.format.KeyRange;

/** The bytes of the steps of moves and of their replies; see docs/internals/formats.md. */
final class MoveFormat {
  /** Room for a chunk, or for a handover with many index marks. */
  static final int REPLY_BYTES_MAX = 3 << 19;

  private static final int RECEIVE = 1;
  private static final int EXPORT = 2;
  private static final int IMPORT = 3;
  private static final int SEAL = 4;
  private static final int ACTIVATE = 5;
  private static final int CLEAR = 6;
  private static final int ABANDON = 7;
  private static final int OFFER = 8;
  private static final int FORWARD = 9;

  private static final int RECEIVED = 1;
  private static final int CHUNK = 2;
  private static final int SEALED = 3;
  private static final int SESSION_LOST = 4;
  private static final int REJECTED = 5;
  private static final int OFFERED = 6;
  private static final int UNDELIVERED = 7;

  private MoveFormat() {}

  static void write(MessageWriter out, MoveStep step) {
    switch (step) {
      case MoveStep.Receive(var child, var range) ->
          out.tag(RECEIVE).number(child.value()).bytes(range.start()).bytes(range.end());
      case MoveStep.Export export -> export(out.tag(EXPORT), export);
      case MoveStep.Offer(var export) -> export(out.tag(OFFER), export);
      case MoveStep.Forward(var export, var target) ->
          export(out.tag(FORWARD), export).number(target.value());
      case MoveStep.Import(var child, var chunk) ->
          chunk(out.tag(IMPORT).number(child.value()), chunk);
      case MoveStep.Seal(var parent, var child, var received) ->
          received(out.tag(SEAL).number(parent.value()).number(child.value()), received);
      case MoveStep.Activate(var child, var handover) ->
          out.tag(ACTIVATE).number(child.value()).bytes(handover.encode());
      case MoveStep.Clear(var parent) -> out.tag(CLEAR).number(parent.value());
      case MoveStep.Abandon(var parent, var child) ->
          out.tag(ABANDON).number(parent.value()).number(child.value());
    }
  }

  static void write(MessageWriter out, MoveReply reply) {
    switch (reply) {
      case MoveReply.Received received -> received(out.tag(RECEIVED), received);
      case MoveReply.Chunk chunk -> chunk(out.tag(CHUNK), chunk);
      case MoveReply.Sealed(var handover) -> out.tag(SEALED).bytes(handover.encode());
      case MoveReply.Offered chunk -> offered(out.tag(OFFERED), chunk);
      case MoveReply.Undelivered(var outcome) ->
          OutcomeFormat.write(out.tag(UNDELIVERED), null, outcome);
      case MoveReply.SessionLost _ -> out.tag(SESSION_LOST);
      case MoveReply.Rejected(String reason) -> out.tag(REJECTED).text(reason);
    }
  }

  static MoveStep step(MessageReader in) {
    int tag = in.tag();
    return switch (tag) {
      case RECEIVE -> new MoveStep.Receive(partition(in), KeyRange.of(in.bytes(), in.bytes()));
      case EXPORT -> export(in);
      case OFFER -> new MoveStep.Offer(export(in));
      case FORWARD -> new MoveStep.Forward(export(in), new ReplicationGroupId(in.count()));
      case IMPORT -> new MoveStep.Import(partition(in), chunk(in));
      case SEAL -> new MoveStep.Seal(partition(in), partition(in), received(in));
      case ACTIVATE -> new MoveStep.Activate(partition(in), Handover.decode(in.bytes()));
      case CLEAR -> new MoveStep.Clear(partition(in));
      case ABANDON -> new MoveStep.Abandon(partition(in), partition(in));
      default -> throw MessageReader.unknown(tag);
    };
  }

  static MoveReply reply(MessageReader in) {
    int tag = in.tag();
    return switch (tag) {
      case RECEIVED -> received(in);
      case CHUNK -> chunk(in);
      case SEALED -> new MoveReply.Sealed(Handover.decode(in.bytes()));
      case OFFERED -> offered(in);
      case UNDELIVERED -> new MoveReply.Undelivered(OutcomeFormat.read(in));
      case SESSION_LOST -> new MoveReply.SessionLost();
      case REJECTED -> new MoveReply.Rejected(in.text());
      default -> throw MessageReader.unknown(tag);
    };
  }

  private static PartitionId partition(MessageReader in) {
    return new PartitionId(in.number());
  }

  private static MessageWriter export(MessageWriter out, MoveStep.Export export) {
    return out.number(export.parent().value())
        .number(export.child().value())
        .number(export.session())
        .number(export.number())
        .number(export.bytesMax())
        .flag(export.freezes());
  }

  private static MoveStep.Export export(MessageReader in) {
    return new MoveStep.Export(
        partition(in), partition(in), in.number(), in.number(), in.count(), in.flag());
  }

  private static void offered(MessageWriter out, MoveReply.Offered chunk) {
    out.number(chunk.session())
        .number(chunk.number())
        .number(chunk.bytes())
        .flag(chunk.hasChanges())
        .text(chunk.remaining().name())
        .number(chunk.changesLeft())
        .number(chunk.bytesCopied())
        .number(chunk.bytesTotal());
  }

  private static MoveReply.Offered offered(MessageReader in) {
    return new MoveReply.Offered(
        in.number(),
        in.number(),
        in.count(),
        in.flag(),
        MoveReply.Remaining.valueOf(in.text()),
        in.count(),
        in.number(),
        in.number());
  }

  private static void received(MessageWriter out, MoveReply.Received received) {
    out.number(received.session()).number(received.chunks()).number(received.items());
  }

  private static MoveReply.Received received(MessageReader in) {
    return new MoveReply.Received(in.number(), in.number(), in.number());
  }

  private static void chunk(MessageWriter out, MoveReply.Chunk chunk) {
    out.number(chunk.session())
        .number(chunk.number())
        .list(chunk.records(), record -> record(out, record))
        .flag(chunk.hasChanges())
        .text(chunk.remaining().name())
        .number(chunk.changesLeft())
        .number(chunk.bytesCopied())
        .number(chunk.bytesTotal());
  }

  private static MoveReply.Chunk chunk(MessageReader in) {
    return new MoveReply.Chunk(
        in.number(),
        in.number(),
        in.list(() -> record(in)),
        in.flag(),
        MoveReply.Remaining.valueOf(in.text()),
        in.count(),
        in.number(),
        in.number());
  }

  private static void record(MessageWriter out, CopiedRecord record) {
    byte[] value = record.value();
    out.tag(record.kind().code()).bytes(record.key()).flag(value != null);
    if (value != null) {
      out.bytes(value);
    }
  }

  private static CopiedRecord record(MessageReader in) {
    return new CopiedRecord(RecordKind.of(in.tag()), in.bytes(), in.flag() ? in.bytes() : null);
  }
}
