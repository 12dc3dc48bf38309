package dev.partita.engine.cluster;

import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.SchemaFormat;
import dev.partita.model.Item;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.ExpressionDecoder;
import dev.partita.model.expression.ExpressionEncoder;
import dev.partita.storage.format.FieldReader;
import org.jspecify.annotations.Nullable;

/** The bytes of an {@link ItemWrite} within a message. */
final class ItemWriteFormat {
  private static final int PUT = 1;
  private static final int UPDATE = 2;
  private static final int DELETE = 3;
  private static final int CHECK = 4;
  private static final int EXPIRE = 5;

  private ItemWriteFormat() {}

  static void write(MessageWriter out, ItemWrite write) {
    switch (write) {
      case ItemWrite.Put(Item item, var condition) -> {
        out.tag(PUT).item(item);
        condition(out, condition);
      }
      case ItemWrite.Update update -> {
        out.tag(UPDATE).item(update.key()).bytes(ExpressionEncoder.encode(update.update()));
        condition(out, update.condition());
        out.list(update.indexes(), index -> out.bytes(SchemaFormat.encode(index).toRecord()));
      }
      case ItemWrite.Delete(var condition) -> {
        out.tag(DELETE);
        condition(out, condition);
      }
      case ItemWrite.Check(Condition condition) -> {
        out.tag(CHECK);
        condition(out, condition);
      }
      case ItemWrite.Expire(long second) -> out.tag(EXPIRE).number(second);
    }
  }

  /** A condition that was not asked for has no bytes. */
  static void condition(MessageWriter out, @Nullable Condition condition) {
    if (condition == null) {
      out.number(0);
    } else {
      out.bytes(ExpressionEncoder.encode(condition));
    }
  }

  static @Nullable Condition condition(MessageReader in) {
    byte[] encoded = in.bytes();
    return encoded.length == 0 ? null : ExpressionDecoder.condition(encoded);
  }

  static ItemWrite read(MessageReader in) {
    int tag = in.tag();
    return switch (tag) {
      case PUT -> new ItemWrite.Put(in.item(), condition(in));
      case UPDATE ->
          new ItemWrite.Update(
              in.item(),
              ExpressionDecoder.update(in.bytes()),
              condition(in),
              in.list(() -> index(in)));
      case DELETE -> new ItemWrite.Delete(condition(in));
      case CHECK -> {
        Condition condition = condition(in);
        if (condition == null) {
          throw new IllegalArgumentException("a check without a condition");
        }
        yield new ItemWrite.Check(condition);
      }
      case EXPIRE -> new ItemWrite.Expire(in.number());
      default -> throw MessageReader.unknown(tag);
    };
  }

  private static IndexDefinition index(MessageReader in) {
    return SchemaFormat.decode(FieldReader.ofRecord(in.bytes()));
  }
}
